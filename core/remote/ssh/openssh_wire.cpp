#include "core/remote/ssh/openssh_wire.h"

#include <algorithm>
#include <cerrno>
#include <poll.h>
#include <sys/socket.h>

namespace howdah::ssh {

Result<> OpenSshWire::start(const QByteArray &commandLine, const QString &shown, const Patience & /*patience*/)
{
    std::array<Descriptor, 3> theirs;
    for (std::size_t i = 0; i < streams_.size(); ++i) {
        std::array<int, 2> ends{};
        if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
            return outOfDescriptors(master_.endpoint());
        streams_.at(i).reset(ends[0]);
        theirs.at(i).reset(ends[1]);
    }
    const QByteArrayList command =
        master_.client() + QByteArrayList{"-T", "--", "host", master_.commandPrefix() + commandLine};
    if (!process_.start(command, theirs[0].get(), theirs[1].get(), theirs[2].get()).isEmpty())
        return notConnected(master_.endpoint(), shown);
    return {};
}

qsizetype OpenSshWire::write(QByteArrayView bytes)
{
    const qsizetype sent = send(streams_[0].get(), bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    isInputFull_ = sent < 0 && errno == EAGAIN;
    return std::max<qsizetype>(sent, 0);
}

void OpenSshWire::receive(Descriptor &from, Stream stream)
{
    QByteArray bytes(qsizetype{64} * 1024, Qt::Uninitialized);
    const qsizetype size = recv(from.get(), bytes.data(), bytes.size(), MSG_DONTWAIT);
    if (size > 0 && stream == Stream::Err && bytes.first(size).contains("Session open refused by peer"))
        wasRefused_ = true;
    if (size > 0)
        arrived.emplace_back(stream, bytes.first(size));
    else if (size == 0 || (errno != EAGAIN && errno != EINTR))
        from.reset();
}

bool OpenSshWire::pump(const Patience &patience, std::chrono::milliseconds time)
{
    const bool isDrained = streams_[1].get() < 0 && streams_[2].get() < 0;
    std::array<pollfd, 4> polled{{{patience.wakeFd(), POLLIN, 0},
                                  {isInputFull_ ? streams_[0].get() : -1, POLLOUT, 0},
                                  {streams_[1].get(), POLLIN, 0},
                                  {streams_[2].get(), POLLIN, 0}}};
    poll(polled.data(), polled.size(), isDrained ? 1 : static_cast<int>(std::min(time, patience.left()).count()));
    if (polled[2].revents != 0)
        receive(streams_[1], Stream::Out);
    if (polled[3].revents != 0)
        receive(streams_[2], Stream::Err);
    const std::optional<int> code = isDrained ? process_.status() : std::nullopt;
    if (code == 255 && wasRefused_) // after a reconnect, Howdah has a connection with free sessions
        master_.markLost();
    if (!isDrained && polled[2].revents == 0 && polled[3].revents == 0 && !master_.alive())
        return false;
    if (code == 255 && !master_.responds()) // ssh's own failures have that code too
        return false;
    status = code;
    isClosed = code.has_value();
    return true;
}

} // namespace howdah::ssh
