#pragma once

#include "core/remote/ssh/control_master.h"

#include <array>

namespace howdah::ssh {

/// Runs the command with an ssh process that uses the master's connection.
class OpenSshWire final : public Wire {
public:
    explicit OpenSshWire(ControlMaster &master) : master_(master) {}
    ~OpenSshWire() override { process_.killAll(); }
    OpenSshWire(const OpenSshWire &) = delete;
    OpenSshWire &operator=(const OpenSshWire &) = delete;

    Result<> start(const QByteArray &commandLine, const QString &shown, const Patience &patience) override;
    qsizetype write(QByteArrayView bytes) override;
    void sendEof() override { streams_[0].reset(); }
    bool pump(const Patience &patience, std::chrono::milliseconds time) override;

private:
    void receive(Descriptor &from, Stream stream);

    ControlMaster &master_;
    ChildProcess process_;
    std::array<Descriptor, 3> streams_; ///< our ends of stdin, stdout and stderr
    bool isInputFull_ = false;
    bool wasRefused_ = false; ///< by MaxSessions
};

} // namespace howdah::ssh
