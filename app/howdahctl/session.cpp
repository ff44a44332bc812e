#include "app/howdahctl/session.h"

#include "app/howdahctl/secrets_at_hand.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/terminal/terminal_interaction.h"

#include "core/project/file/project_file.h"
#include "core/project/required_secrets.h"
#include "core/record/local_origin.h"
#include "core/run/survey/watch.h"
#include "core/workflow/deploy/secret_changes.h"

#include <algorithm>

namespace howdah::ctl {

namespace {

Result<> requireValid(const Project &project, const QString &fileName, Purpose purpose, bool tellWarnings)
{
    QStringList problems;
    for (const Finding &finding : validate(project)) {
        if (isInTheWay(finding, purpose))
            problems << describe(finding);
        else if (finding.severity == Severity::Problem
                 || (tellWarnings && !project.acceptedWarnings.contains(finding.rule)))
            tell(describe(finding));
    }
    if (problems.isEmpty())
        return {};
    return fail(ErrorKind::Usage,
                QStringLiteral("%1 has %2 %3")
                    .arg(fileName, QString::number(problems.size()),
                         problems.size() == 1 ? QStringLiteral("problem") : QStringLiteral("problems")),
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
            tell(QStringLiteral("%1 %2").arg(fault.finding.severity == Severity::Problem ? QStringLiteral("ignored:")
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
    session.connectWith({});
    return session;
}

Result<> Session::requireKnownNames(const QStringList &stored) const
{
    for (const StraySecret &stray : straySecrets(project_, stored)) {
        const QString what = QStringLiteral("%1 contains the secret \"%2\", which project %3 does not use")
                                 .arg(secrets_->name(), stray.name, project_.cluster);
        // A new one in its place would lock out whoever has the one that was meant. That of an owner may be left from before a new name.
        const bool isTyped = !common_.secretsFile.isEmpty(); // elsewhere nobody types names
        if (stray.isSlip && isTyped && !secret_name::isClientPassword(stray.name))
            return fail(ErrorKind::Usage, what, QStringLiteral("rename it to \"%1\"").arg(stray.meant));
        if (isTyped)
            tell(stray.meant.isEmpty() ? what : QStringLiteral("%1; \"%2\" is missing").arg(what, stray.meant));
    }
    return {};
}

std::optional<Error> refusalToPrompt(const RequiredSecret &required)
{
    if (!required.name.endsWith(QLatin1String("/sftp-key")))
        return std::nullopt;
    return Error{
        ErrorKind::Usage,
        QStringLiteral("the %1 is required, and cannot be entered at a prompt").arg(required.label),
        QStringLiteral("store the content of the key file as \"%1\" in the secrets (--secrets FILE), or choose "
                       "the file in the desktop app; then deploy")
            .arg(required.name),
        {}};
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
        if (const std::optional<Error> error = refusalToPrompt(required))
            return fail(*error);
        const std::optional<Secret> value = common_.noInput ? std::nullopt : promptSecret(required.label, stop());
        if (!value)
            return fail(
                ErrorKind::Usage, QStringLiteral("the %1 is missing from %2").arg(required.label, secrets_->name()),
                QStringLiteral("add \"%1\" to the secrets (--secrets FILE), or enter it at the prompt in a terminal")
                    .arg(required.name));
        typed.insert(required.name, *value);
    }
    // Typing takes its time, and a window may have stored others meanwhile.
    if (!typed.isEmpty())
        secrets = secrets_->load(project_.id);
    if (!secrets)
        return fail(secrets.error());

    const bool isNew = secrets->isEmpty();
    secrets->insert(typed);
    const Result<bool> generated = generateMissingSecrets(project_, *secrets);
    if (!generated && !certificatesOptional_)
        return fail(generated.error());
    // Stored before anything uses them: a password that is on a host and nowhere else is lost.
    if (generated.value_or(true) || !typed.isEmpty()) {
        if (Result<> stored = secrets_->store(project_.id, *secrets); !stored)
            return fail(stored.error());
        if (isNew)
            tell(QStringLiteral("generated new secrets for cluster %1 and stored them in %2; every deployment of this "
                                "cluster needs them")
                     .arg(project_.cluster, secrets_->name()));
    }
    return inputsWith(*secrets);
}

Result<> Session::revertProject(Project project, const QString &revertedDigest)
{
    project_ = std::move(project);
    revertedDigest_ = revertedDigest;
    return requireValid(project_, QStringLiteral("the reverted project"), Purpose::Deploy, true);
}

Result<PlanInputs> Session::inputsWith(Secrets secrets) const
{
    Result<PlanInputs> inputs = readPlanInputs(project_, std::move(secrets));
    if (!inputs)
        return inputs;
    inputs->origin = originOf(project_.id, common_.projectFile);
    inputs->origin.overwriteUpTo = common_.overwrite ? everyRevision : 0;
    if (!revertedDigest_.isEmpty())
        inputs->origin.versions.prepend(revertedDigest_);
    return inputs;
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
    const auto request = [](const Project &project, const Host &host) {
        return watchRequest(project, host, Look::Repository);
    };
    return checked(survey(project_, connect_, known, {false, common_.knownHostsFile, true, request}, {}, stop()),
                   false);
}

void Session::connectWith(SshOptions options)
{
    connect_ = sshTransportFactory(std::make_shared<TerminalInteraction>(!common_.noInput, common_.acceptNewKeys),
                                   std::move(options));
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

ClusterSession Session::cluster(std::optional<Project> peer) const
{
    const auto notify = [](const QString &host, const QString &text) {
        tell(host.isEmpty() ? text : QStringLiteral("%1: %2").arg(host, text));
    };
    return {project_, {connect_, common_.knownHostsFile, notify, common_.projectFile, std::move(peer)}};
}

Result<Survey> Session::checked(Survey found, bool mustAll) const
{
    if (stop().stop_requested())
        return fail(ErrorKind::Cancelled, QStringLiteral("stopped; nothing was changed"));
    return mustAll ? requireAllHosts(project_, std::move(found)) : found;
}

} // namespace howdah::ctl
