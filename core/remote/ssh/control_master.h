#pragma once

#include "core/remote/ssh/askpass.h"
#include "core/remote/ssh/host_config.h"
#include "core/remote/ssh/link.h"

namespace howdah::ssh {

/// What a login needs besides the host.
struct LoginContext {
    const SshOptions &options;
    InteractionHandler &interaction;
    SharedAnswers &answers;
};

/// The command that uses a connection which the user has open (ControlPath); empty if there is none.
[[nodiscard]] QByteArrayList usersOwnClient(const HostConfig &config, const SshOptions &options,
                                            const std::stop_token &stop);

/// A connection that the OpenSSH client holds. It ends with this object, and also if Howdah is killed.
class ControlMaster final : public Link {
public:
    enum class Purpose { Host, JumpHost };

    /// `forwarder`: the command that reaches the host through a jump host; empty = as the configuration says.
    /// Errors: Connect, Timeout, Auth, HostKey, KeyChanged, Cancelled.
    [[nodiscard]] static Result<std::unique_ptr<ControlMaster>> open(const HostAddress &address,
                                                                     const HostConfig &config,
                                                                     const QByteArrayList &forwarder, Purpose purpose,
                                                                     const LoginContext &context,
                                                                     const std::stop_token &stop);

    /// Uses the connection that the user has open, and leaves it open. Null if there is none that works.
    [[nodiscard]] static std::unique_ptr<ControlMaster> borrow(const HostConfig &config, const LoginContext &context,
                                                               const std::stop_token &stop);

    [[nodiscard]] const QByteArray &commandPrefix() const { return commandPrefix_; }
    [[nodiscard]] const QByteArrayList &client() const { return client_; }
    [[nodiscard]] const Endpoint &endpoint() const override { return endpoint_; }
    [[nodiscard]] bool alive() override;
    void markLost() { isLost_ = true; }
    [[nodiscard]] std::unique_ptr<Wire> newWire() override;
    /// Asks the master itself, which may be exiting.
    [[nodiscard]] bool responds();

private:
    ControlMaster(const HostConfig &config, Purpose purpose, const LoginContext &context);
    /// Its standard input is the lifeline. Returns why it could not be started.
    QString start(const QByteArrayList &command, int out);

    const Endpoint endpoint_;
    Askpass askpass_;
    QByteArrayList client_;
    QByteArray commandPrefix_;
    bool isLost_ = false;
    QTemporaryFile heartbeats_; ///< of a borrowed connection
    std::chrono::milliseconds silenceLimit_{0};
    ChildProcess process_;
    Descriptor lifeline_; ///< closed before the process is waited for
};

} // namespace howdah::ssh
