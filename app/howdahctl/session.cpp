#include "app/howdahctl/session.h"

#include "app/howdahctl/secrets_at_hand.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/terminal/terminal_interaction.h"

#include "core/plan/rotation.h"
#include "core/project/file/project_file.h"
#include "core/project/required_secrets.h"
#include "core/project/tls_names.h"
#include "core/recovery/recovery_request.h"
#include "core/remote/ssh/ssh_transport.h"
#include "core/run/survey/settled_survey.h"
#include "core/run/survey/watch.h"
#include "core/secrets/generate.h"
#include "core/tls/cluster_certificates.h"

#include <QDateTime>

#include <algorithm>

namespace howdah::ctl {

namespace {

Result<> requireValid(const Project &project, const QString &fileName, Purpose purpose, bool tellWarnings)
{
    QStringList problems;
    for (const Finding &finding : validate(project)) {
        if (isInTheWay(finding, purpose))
            problems << describe(finding);
        else if (tellWarnings || finding.severity == Severity::Problem)
            tell(describe(finding));
    }
    if (problems.isEmpty())
        return {};
    return fail(ErrorKind::Usage, QStringLiteral("%1 has %2 problem(s)").arg(fileName).arg(problems.size()),
                QStringLiteral("correct the file; nothing was changed"), problems.join(QLatin1Char('\n')));
}

/// The project, as far as the purpose needs it. What is passed over is told.
Result<Project> projectFor(const QString &fileName, Purpose purpose, bool tellWarnings)
{
    Result<ProjectReading> reading = readProject(fileName);
    if (!reading)
        return fail(reading.error());
    for (const ReadFault &fault : reading->faults) {
        if (isInTheWay(fault.finding, purpose))
            return fail(fault.error);
        if (tellWarnings || fault.finding.severity == Severity::Problem)
            tell(QStringLiteral("%1 %2").arg(fault.finding.severity == Severity::Problem
                                                 ? QStringLiteral("passed over:")
                                                 : QStringLiteral("warning"),
                                             describe(fault.error)));
    }
    if (Result<> valid = requireValid(reading->project, fileName, purpose, tellWarnings); !valid)
        return fail(valid.error());
    return std::move(reading->project);
}

} // namespace

QString describe(const Finding &finding)
{
    QString line =
        QStringLiteral("%1 %2: %3")
            .arg(finding.severity == Severity::Problem ? QStringLiteral("problem") : QStringLiteral("warning"),
                 finding.field, finding.text);
    if (!finding.hint.isEmpty())
        line += QStringLiteral(" (%1)").arg(finding.hint);
    return line;
}

Result<Session> Session::open(const CommonOptions &common, Purpose purpose, bool tellWarnings)
{
    Result<Project> project = projectFor(common.projectFile, purpose, tellWarnings);
    if (!project)
        return fail(project.error());

    Session session;
    session.common_ = common;
    session.project_ = std::move(*project);
    session.secrets_ = secretsAtHand(common, session.project_.id);
    session.interrupt_ = std::make_unique<Interrupt>();
    session.connect_ =
        sshTransportFactory(std::make_shared<TerminalInteraction>(!common.noInput, common.acceptNewKeys));
    return session;
}

Result<> Session::requireKnownNames(const QStringList &stored) const
{
    for (const StraySecret &stray : straySecrets(project_, stored)) {
        const QString what = QStringLiteral("%1 holds \"%2\", and project %3 has no secret of that name")
                                 .arg(secrets_->name(), stray.name, project_.cluster);
        // A new one in its place would lock out whoever has the one that was meant. That of an owner may be left from before a new name.
        const bool isTyped = !common_.secretsFile.isEmpty(); // elsewhere nobody types names
        if (stray.isSlip && isTyped && !stray.name.startsWith(secret_name::databaseOwner({})))
            return fail(ErrorKind::Usage, what, QStringLiteral("call it \"%1\"").arg(stray.meant));
        if (isTyped)
            tell(stray.meant.isEmpty() ? what : QStringLiteral("%1; \"%2\" is missing").arg(what, stray.meant));
    }
    return {};
}

Result<PlanInputs> Session::planInputs() const
{
    Result<Secrets> secrets = secrets_->load(project_.id);
    if (!secrets)
        return fail(secrets.error());
    if (const Result<> known = requireKnownNames(secrets->keys()); !known)
        return fail(known.error());

    Secrets typed;
    for (const RequiredSecret &required : requiredSecrets(project_)) {
        if (required.generated || secrets->contains(required.name))
            continue;
        const std::optional<Secret> value = common_.noInput ? std::nullopt : promptSecret(required.label, stop());
        if (!value)
            return fail(ErrorKind::Usage, QStringLiteral("the %1 is not in %2").arg(required.label, secrets_->name()),
                        QStringLiteral("put \"%1\" there (--secrets FILE), or answer the question at a terminal")
                            .arg(required.name));
        typed.insert(required.name, *value);
    }
    // Typing takes its time, and a window may have stored others meanwhile.
    if (!typed.isEmpty())
        secrets = secrets_->load(project_.id);
    if (!secrets)
        return fail(secrets.error());

    const bool isNew = secrets->isEmpty();
    bool changed = !typed.isEmpty();
    secrets->insert(typed);
    for (const RequiredSecret &required : requiredSecrets(project_)) {
        if (secrets->contains(required.name))
            continue;
        secrets->insert(required.name, generatePassword());
        changed = true;
    }
    const Result<bool> certified = completeCertificates(project_, *secrets, QDateTime::currentDateTimeUtc());
    if (!certified)
        return fail(certified.error());
    changed = changed || *certified;
    // Stored before anything uses them: a password that is on a host and nowhere else is lost.
    if (changed) {
        if (Result<> stored = secrets_->store(project_.id, *secrets); !stored)
            return fail(stored.error());
        if (isNew)
            tell(
                QStringLiteral("new secrets were made for cluster %1 and are kept in %2; whoever deploys it needs them")
                    .arg(project_.cluster, secrets_->name()));
    }
    return readPlanInputs(project_, *secrets);
}

Result<> Session::renewCertificates(PlanInputs &inputs, const QStringList &hosts) const
{
    const QStringList certified = certifiedHosts(project_);
    if (certified.isEmpty())
        return fail(ErrorKind::Usage, QStringLiteral("cluster %1 has no certificates").arg(project_.cluster),
                    QStringLiteral("its project says security.tls: false"));
    for (const QString &host : hosts) {
        if (!certified.contains(host))
            return fail(ErrorKind::Usage, QStringLiteral("no host \"%1\" has a certificate").arg(host),
                        QStringLiteral("%1 have one").arg(certified.join(QStringLiteral(", "))));
    }
    const Result<bool> made = completeCertificates(project_, inputs.secrets, QDateTime::currentDateTimeUtc(),
                                                   hosts.isEmpty() ? certified : hosts);
    return made ? Result<>() : fail(made.error());
}

Result<QString> Session::changeAuthority(PlanInputs &inputs) const
{
    const Result<AuthorityChange> change =
        howdah::changeAuthority(project_, inputs.secrets, QDateTime::currentDateTimeUtc());
    if (!change)
        return fail(change.error());
    const QString authority = tlsAuthorityFile(project_.cluster);
    switch (*change) {
    case AuthorityChange::Announced:
        return QStringLiteral(
                   "Step 1 of 3: every host trusts a new CA besides the old one. Now give clients that verify "
                   "the server %1 of any host, then run this again.")
            .arg(authority);
    case AuthorityChange::Changed:
        return QStringLiteral("Step 2 of 3: all certificates are the new CA's. Run this again to end the trust in the "
                              "old one.");
    case AuthorityChange::Ended: break;
    }
    return QStringLiteral("Step 3 of 3: nobody trusts the old CA any more.");
}

Result<> Session::storeCertificates(const Secrets &secrets) const
{
    Result<Secrets> all = secrets_->load(project_.id);
    if (!all)
        return fail(all.error());
    const auto areCertificates = [](const QString &name) { return name.startsWith(QLatin1String("tls/")); };
    const QStringList known = all->keys();
    for (const QString &name : known) {
        if (areCertificates(name) && !secrets.contains(name))
            all->remove(name);
    }
    for (auto it = secrets.cbegin(); it != secrets.cend(); ++it) {
        if (areCertificates(it.key()))
            all->insert(it.key(), it.value());
    }
    return secrets_->store(project_.id, *all);
}

Result<> Session::renewSecrets(PlanInputs &inputs, const QStringList &names, bool typed) const
{
    for (const RequiredSecret &required : requiredSecrets(project_)) {
        if (!names.contains(required.name) || isBeingReplaced(inputs.secrets, required.name))
            continue;
        if (required.generated && !typed) {
            replaceSecret(inputs.secrets, required.name, generatePassword());
            continue;
        }
        const std::optional<Secret> value =
            common_.noInput ? std::nullopt : promptSecret(QStringLiteral("New %1").arg(required.label), stop());
        if (!value || value->isEmpty())
            return fail(ErrorKind::Usage, QStringLiteral("there is no new %1").arg(required.label),
                        QStringLiteral("answer the question at a terminal; or write it into %1 and deploy")
                            .arg(secrets_->name()));
        replaceSecret(inputs.secrets, required.name, *value);
    }
    return {};
}

Result<> Session::storeRenewed(const Secrets &secrets, const QStringList &names) const
{
    Result<Secrets> all = secrets_->load(project_.id);
    if (!all)
        return fail(all.error());
    for (const QString &name : names) {
        for (const QString &part : {name, secret_name::replaced(name)})
            all->insert(part, secrets.value(part));
    }
    return secrets_->store(project_.id, *all);
}

Result<> Session::forgetReplaced(const Secrets &deployed) const
{
    Result<Secrets> all = secrets_->load(project_.id);
    if (!all)
        return fail(all.error());
    return forgetReplacedSecrets(*all, deployed) ? secrets_->store(project_.id, *all) : Result<>();
}

Result<Secrets> Session::knownSecrets() const
{
    return secrets_->load(project_.id);
}

Redactor Session::redactor() const
{
    return Redactor(knownSecrets().value_or(Secrets()));
}

Result<Survey> Session::look(const Transports &known) const
{
    return checked(survey(project_, connect_, known, {false, common_.knownHostsFile, true}, {}, stop()), false);
}

Result<Survey> Session::checkHealth(const Transports &known) const
{
    return checked(survey(project_, connect_, known, {false, common_.knownHostsFile, true, healthRequest}, {}, stop()),
                   false);
}

Result<Survey> Session::ask(bool mustAll, const Transports &known, bool candidates) const
{
    const SurveyOptions options{
        .candidates = candidates, .knownHostsFile = common_.knownHostsFile, .timeSync = candidates};
    return checked(survey(project_, connect_, known, options, {}, stop()), mustAll);
}

Result<Survey> Session::lookForRecovery() const
{
    return checked(survey(project_, connect_, {}, {false, common_.knownHostsFile, true, recoveryRequest}, {}, stop()),
                   false);
}

Result<Survey> Session::askSettled(const Transports &known) const
{
    const auto waiting = [](const QString &what) { tell(QStringLiteral("waiting for %1").arg(what)); };
    const SurveyOptions options{.knownHostsFile = common_.knownHostsFile, .timeSync = false};
    return checked(settledSurvey(project_, connect_, known, options, waiting, stop()), true);
}

Result<Survey> Session::askAgain(const Transports &known) const
{
    for (const std::shared_ptr<Transport> &transport : known) {
        const Result<CommandOutput> answer = transport->run(Command::program({QStringLiteral("true")}).as({}), stop());
        if (!answer && answer.error().kind == ErrorKind::Connect)
            (void)transport->reconnect(std::chrono::seconds(20), stop()); // what is still lost is told by the survey
    }
    return askSettled(known);
}

Result<RunLock> Session::lockHosts(const char *doing)
{
    const Result<Survey> all = checked(connectHosts(project_, connect_, common_.knownHostsFile, stop()), true);
    if (!all)
        return fail(all.error());
    return lockHosts(all->transports, QStringLiteral("%1 cluster %2").arg(QLatin1String(doing), project_.cluster));
}

Result<RunLock> Session::lockHosts(const Transports &transports, const QString &task)
{
    Result<RunLock> lock = RunLock::take(transports, task, stop(), [](const QString &host, const QString &text) {
        tell(QStringLiteral("%1: %2").arg(host, text));
    });
    if (lock)
        connect_ = lock->guarding(connect_);
    return lock;
}

std::optional<Error> Session::silence(const Survey &found) const
{
    if (!found.facts.isEmpty() || found.failures.isEmpty())
        return std::nullopt;
    return Error{ErrorKind::Connect,
                 QStringLiteral("no host of cluster %1 answers, so nothing is known of it").arg(project_.cluster),
                 found.failures.first().hint,
                 {}};
}

Result<Survey> Session::checked(Survey found, bool mustAll) const
{
    if (stop().stop_requested())
        return fail(ErrorKind::Cancelled, QStringLiteral("stopped; nothing was changed"));
    if (!mustAll || found.failures.isEmpty())
        return found;
    Error first = found.failures.first();
    if (first.kind == ErrorKind::Timeout) // silence is a host that cannot be reached
        first.kind = ErrorKind::Connect;
    if (found.failures.size() == 1)
        return fail(first);
    QStringList all;
    for (const Error &error : found.failures)
        all << error.what;
    return fail(first.kind,
                QStringLiteral("%1 of %2 hosts did not answer").arg(found.failures.size()).arg(project_.hosts.size()),
                first.hint, all.join(QLatin1Char('\n')));
}

} // namespace howdah::ctl
