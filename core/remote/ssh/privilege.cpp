#include "core/remote/ssh/privilege.h"

#include "core/remote/remote_text.h"
#include "core/remote/ssh/profile_noise.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace howdah::ssh {

namespace {

constexpr int attempts = 3;

// In the words of sudo, and of sudo-rs, which has its place on newer systems.
constexpr std::array wantsPassword{"password is required", "interactive authentication is required"};
constexpr std::array refusesPassword{"incorrect password", "no password was provided",
                                     "incorrect authentication attempts"};

template <size_t count> bool saysOneOf(const QString &said, const std::array<const char *, count> &words)
{
    return std::any_of(words.begin(), words.end(),
                       [&](const char *word) { return said.contains(QLatin1String(word), Qt::CaseInsensitive); });
}

QString inHarmlessPlace(const QString &words)
{
    // The home of the login may be closed to the other account, and a folder in use cannot be unmounted.
    return QStringLiteral("cd / && ") + words;
}

QString withLocale(const QString &words)
{
    return QStringLiteral("env LC_ALL=C.UTF-8 ") + words;
}

bool noSuchAccount(const QString &said)
{
    static const QRegularExpression noSuchUser(QStringLiteral("user '[^']*' not found"));
    return said.contains(QLatin1String("unknown user")) || said.contains(QLatin1String("does not exist"))
           || said.contains(QLatin1String("no passwd entry")) || noSuchUser.match(said).hasMatch();
}

tl::unexpected<Error> accountMissing(const QString &user, const Endpoint &endpoint, const QString &said)
{
    return fail(ErrorKind::RemoteExit, RemoteText::tr("Account %1 does not exist on %2.").arg(user, endpoint.name),
                RemoteText::tr("The package that creates the account may not be installed yet."), said);
}

tl::unexpected<Error> sudoError(const QString &what, const QString &hint, const QString &evidence = {})
{
    return fail(Error{ErrorKind::Auth, what, hint, evidence, ErrorCode::sudoRefused});
}

tl::unexpected<Error> sudoRefused(const QString &user, const Endpoint &endpoint, const CommandOutput &output)
{
    const QString said = QString::fromUtf8(output.err).trimmed();
    const QString login = endpoint.user;
    const QString rule = RemoteText::tr("Log in as root, or add a sudo rule on the host: `echo '%1 ALL=(ALL) NOPASSWD: "
                                        "ALL' > /etc/sudoers.d/howdah`.")
                             .arg(login);
    if (said.contains(QLatin1String("must have a tty"))) {
        return sudoError(
            RemoteText::tr("sudo on %1 requires a terminal for user %2 (requiretty).").arg(endpoint.text(), login),
            RemoteText::tr("Add `Defaults:%1 !requiretty` to the host's sudoers.").arg(login), said);
    }
    if (output.status == 127 || said.contains(QLatin1String("command not found")))
        return sudoError(
            RemoteText::tr("sudo is not installed on %1, and user %2 is not root.").arg(endpoint.text(), login),
            RemoteText::tr("Install sudo on the host, or log in as root."), said);
    return sudoError(
        RemoteText::tr("User %1 is not allowed to use sudo to become %2 on %3.").arg(login, user, endpoint.text()),
        rule, said);
}

} // namespace

Result<Privilege::Line> Privilege::wrap(const Command &command, const Endpoint &endpoint, const Run &run,
                                        const std::stop_token &stop)
{
    const QString &user = command.user();
    Line line;
    const QString words = withLocale(command.shellWords());
    if (user.isEmpty() || user == endpoint.user) {
        line.text = inHarmlessPlace(words);
    } else {
        if (const Result<> learned = learnAccount(endpoint, run); !learned)
            return fail(learned.error());
        if (const Result<> probed = probe(user, endpoint, run, stop); !probed)
            return fail(probed.error());
        if (withPassword_.contains(user) && !command.input().isEmpty()) {
            const QString marked = shellQuoted(QString::fromLatin1(ProfileNoise::marked(R"(exec "$@")")));
            line = lineFor(QStringLiteral("sh -c %1 sh ").arg(marked) + words, user, true);
            line.heldInput = command.input();
            return line;
        }
        line = lineFor(words, user, withPassword_.contains(user));
    }
    line.input += command.input();
    return line;
}

Privilege::Line Privilege::lineFor(const QString &words, const QString &user, bool withPassword) const
{
    if (uid_ == 0 && user == QLatin1String("root"))
        return {inHarmlessPlace(words), {}};
    // -s: service accounts may have no shell. Unlike `runuser -u` this sets HOME, where psql and friends look for their files.
    if (uid_ == 0)
        return {inHarmlessPlace(QStringLiteral("runuser -s /bin/sh %1 -c %2")
                                    .arg(shellQuoted(user), shellQuoted(QStringLiteral("exec ") + words))),
                {}};
    // -k with -S: sudo asks whatever it remembers, so that the password is never left over for the command's own input.
    const QString how =
        withPassword ? QStringLiteral("sudo -k -S -p '' -H -u %1 -- ") : QStringLiteral("sudo -n -H -u %1 -- ");
    Line line{inHarmlessPlace(how.arg(shellQuoted(user)) + words), {}};
    if (withPassword)
        line.input = password_->reveal() + '\n';
    return line;
}

Result<> Privilege::learnAccount(const Endpoint &endpoint, const Run &run)
{
    if (uid_)
        return {};
    const Result<CommandOutput> output = run(QStringLiteral("id -u"), {});
    if (!output)
        return fail(output.error());
    bool isNumber = false;
    const int uid = output->out.trimmed().toInt(&isNumber);
    const QString said = QString::fromUtf8(output->out + output->err).trimmed();
    if (!isNumber
        && (said.contains(QLatin1String("expired")) || said.contains(QLatin1String("Password change required"))))
        return fail(ErrorKind::Auth,
                    RemoteText::tr("The SSH account or its password has expired on %1.").arg(endpoint.text()),
                    RemoteText::tr("Log in with ssh in a terminal and set a new password. If the account itself has "
                                   "expired, an administrator must extend it with chage."),
                    said);
    // cloud-init allows the key for root, but only to print this notice.
    static const QRegularExpression notice(QStringLiteral(R"re(Please login as the user "([\w.-]+)")re"));
    if (const QString user = notice.match(said).captured(1); !isNumber && !user.isEmpty())
        return fail(ErrorKind::Auth,
                    RemoteText::tr("The cloud image of %1 does not allow this user to log in.").arg(endpoint.text()),
                    RemoteText::tr("Set the SSH user (ssh.user) to %1.").arg(user), said);
    if (output->status != 0 || !isNumber)
        return fail(ErrorKind::Parse,
                    RemoteText::tr("Could not determine the user ID on %1 (`id -u`).").arg(endpoint.text()),
                    RemoteText::tr("Check that the account has a POSIX login shell."), said);
    uid_ = uid;
    return {};
}

Result<> Privilege::probe(const QString &user, const Endpoint &endpoint, const Run &run, const std::stop_token &stop)
{
    if (plain_.contains(user) || withPassword_.contains(user) || (uid_ == 0 && user == QLatin1String("root")))
        return {};
    QString question = lineFor(withLocale(QStringLiteral("true")), user, false).text;
    // -k: whether a password is needed, not whether sudo still remembers one. Messages in English.
    question.replace(QStringLiteral("sudo -n"), QStringLiteral("env LC_ALL=C sudo -k -n"));
    const Result<CommandOutput> output = run(question, {});
    if (!output)
        return fail(output.error());
    if (output->status == 0) {
        plain_.insert(user);
        return {};
    }
    const QString said = QString::fromUtf8(output->err).trimmed();
    if (noSuchAccount(said))
        return accountMissing(user, endpoint, said);
    if (saysOneOf(said, wantsPassword))
        return probeWithPassword(user, endpoint, run, stop);
    return sudoRefused(user, endpoint, *output);
}

Result<> Privilege::probeWithPassword(const QString &user, const Endpoint &endpoint, const Run &run,
                                      const std::stop_token &stop)
{
    const QString what = RemoteText::tr("sudo password for %1").arg(endpoint.user);
    const QString key = QStringLiteral("sudo password of %1 on %2").arg(endpoint.user, endpoint.text());
    hasAsked_ = true;
    for (int attempt = 0; attempt < attempts; ++attempt) {
        if (!password_)
            password_ = answers_.get(key, stop, [&] { return interaction_.askSecret({endpoint.name, what}, stop); });
        if (stop.stop_requested())
            return stopped(endpoint);
        if (!password_) {
            return sudoError(
                RemoteText::tr("sudo on %1 requires a password for %2, but none was entered.")
                    .arg(endpoint.text(), endpoint.user),
                RemoteText::tr("Try again and enter the password, or add a NOPASSWD rule for %1 on the host.")
                    .arg(endpoint.user));
        }
        Line line = lineFor(withLocale(QStringLiteral("true")), user, true);
        line.text.replace(QStringLiteral("sudo -k"), QStringLiteral("env LC_ALL=C sudo -k"));
        const Result<CommandOutput> output = run(line.text, line.input);
        if (!output)
            return fail(output.error());
        if (output->status == 0) {
            withPassword_.insert(user);
            return {};
        }
        const QString said = QString::fromUtf8(output->err);
        if (noSuchAccount(said))
            return accountMissing(user, endpoint, said.trimmed());
        if (!saysOneOf(said, refusesPassword))
            return sudoRefused(user, endpoint, *output);
        answers_.forget(key, *password_);
        password_.reset();
        withPassword_.clear(); // proven with the one that is gone
    }
    return sudoError(RemoteText::tr("sudo on %1 rejected the password for %2.").arg(endpoint.text(), endpoint.user),
                     RemoteText::tr("Try the password with `sudo -k; sudo true` on the host."));
}

} // namespace howdah::ssh
