#pragma once

#include "core/remote/interaction.h"
#include "core/remote/ssh/child_process.h"
#include "core/remote/ssh/host_config.h"
#include "core/remote/ssh/shared_answers.h"

#include <QSet>
#include <QTemporaryDir>

namespace howdah::ssh {

/// Brings the prompts of a local ssh to the person, through SSH_ASKPASS. The answers travel in a FIFO in a private directory.
class Askpass {
public:
    /// `sharesPassword`: the answer to a password prompt is reused. That of a jump host may be a one-time code.
    Askpass(const HostConfig &config, InteractionHandler &interaction, SharedAnswers &answers, bool sharesPassword);

    /// Writes a file of the private directory. Returns false if its filesystem does not allow programs.
    [[nodiscard]] bool install(const char *name, const QByteArray &content) const;
    /// A name in the private directory.
    [[nodiscard]] QString path(const char *name) const;
    [[nodiscard]] QByteArrayList wrapped(const QByteArrayList &command) const;
    /// Answers a waiting prompt, and adds the time to `patience`. If the person declines, `program` is killed: ssh would send an empty
    /// password, which counts as a failed login.
    void serve(ChildProcess &program, Patience &patience);
    /// After a failed login: the error, if a prompt explains it. Shared answers are asked for again.
    [[nodiscard]] std::optional<Error> failure(const QString &errorOutput);

private:
    [[nodiscard]] std::optional<Secret> confirmHostKey(const QString &prompt, const QString &errorOutput,
                                                       const std::stop_token &stop);
    [[nodiscard]] std::optional<Secret> askSecret(const QString &prompt, const std::stop_token &stop);

    const Endpoint endpoint_;
    InteractionHandler &interaction_;
    SharedAnswers &answers_;
    const bool sharesPassword_;
    const bool acceptsNewKeys_;
    std::optional<QTemporaryDir> directory_;
    Descriptor questions_;
    Descriptor replies_;
    QByteArray received_;
    QString asker_;        ///< of the current prompt: "master", or the PID of a ProxyCommand's ssh
    QSet<QString> asked_;  ///< askers with their prompts
    QStringList answered_; ///< the prompts
    QHash<QString, Secret> shared_;
    std::optional<Error> declined_;
};

} // namespace howdah::ssh
