#pragma once

#include "core/base/advice.h"

#include <QString>

namespace howdah {

/// What went wrong, by what the caller can do about it. Few on purpose: each kind drives a behaviour
/// (an exit code, a retry, a question), the text carries the rest.
enum class ErrorKind {
    Usage,        ///< the input is wrong: a project file, an argument, a refused plan
    Connect,      ///< the host could not be reached, or the connection was lost
    HostKey,      ///< an unknown host key was not accepted
    KeyChanged,   ///< the host key is another one than the known one, or cannot be compared; never a question
    Auth,         ///< SSH or sudo refused the credentials
    RemoteExit,   ///< a command on a host ended with a status other than 0
    Timeout,      ///< a bounded wait ended
    Parse,        ///< foreign text was not of the expected form
    NotConverged, ///< everything ran, and yet the result is not what was planned
    Blocked,      ///< refused before anything was changed: data would be lost, or a foreign cluster is in the way
    Io,           ///< a local file or store could not be read or written
    Cancelled,    ///< the user stopped it; never shown as a failure
};

/// The codes that Howdah itself acts on. Never compare an error's text instead: it is translated.
struct ErrorCode {
    static constexpr QLatin1String sudoRefused{"sudo-refused"};
    /// A password or a code was rejected, or was not entered. Another attempt needs a person.
    static constexpr QLatin1String loginRefused{"ssh-login-refused"};
    /// The user's or the host's SSH certificate is not valid.
    static constexpr QLatin1String sshCertificate{"ssh-certificate"};
    /// The project or its secrets are older than the cluster: merge or overwrite.
    static constexpr QLatin1String staleFiles{"stale-files"};
    /// Only the secrets on the hosts can resolve it.
    static constexpr QLatin1String outdatedSecrets{"outdated-secrets"};
    /// The hosts' records are damaged or disagree: only overwriting resolves it.
    static constexpr QLatin1String unusableRecord{"unusable-record"};
};

struct Error {
    ErrorKind kind = ErrorKind::Usage;
    QString what;     ///< what was tried, on which object, and the cause as far as it is known; one sentence
    Advice hint;      ///< what to do next; may be empty
    QString evidence; ///< the decisive line(s) of the host's own output, redacted; may be empty
    QString code{};   ///< the cause, from resources/help/error-codes.md; empty if only the kind is known

    bool operator==(const Error &) const = default;
};

/// An error of the kind Blocked.
[[nodiscard]] Error refusal(const char *code, QString what, Advice hint = {}, QString evidence = {});

/// The error's code, or the name of its kind if it has none.
[[nodiscard]] QString codeOf(const Error &error);

/// "what: evidence" and the hint on lines of their own, as a terminal shows it.
[[nodiscard]] QString describe(const Error &error);

/// The kind as it stands in the journal and in JSON output: "connect", "host-key", "remote-exit", …
[[nodiscard]] QString name(ErrorKind kind);

} // namespace howdah
