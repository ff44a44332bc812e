#pragma once

#include "app/howdahctl/command_line.h"
#include "app/howdahctl/terminal/interrupt.h"

#include "core/base/redactor.h"
#include "core/plan/planner.h"
#include "core/project/purpose.h"
#include "core/project/required_secrets.h"
#include "core/remote/ssh/ssh_transport.h"
#include "core/secrets/secret_store.h"
#include "core/workflow/cluster_session.h"

#include <memory>
#include <optional>

namespace howdah::ctl {

/// A project opened for work on its hosts: what every command that talks to hosts begins with.
class Session {
public:
    /// Reads and validates the project. Problems that are in the way of the purpose are Usage errors; others are told, and so are warnings,
    /// unless the caller does it.
    [[nodiscard]] static Result<Session> open(const CommonOptions &common, Purpose purpose, bool tellWarnings = true);

    /// Loads the project's secrets, generates and stores what is missing, asks for what only the DBA knows.
    [[nodiscard]] Result<PlanInputs> planInputs() const;
    /// Makes planInputs() leave out certificates that cannot be issued, for a command that replaces the CA.
    void allowMissingCertificates() { certificatesOptional_ = true; }
    /// For a command that deploys its own edit of the project.
    void replaceProject(Project project) { project_ = std::move(project); }
    /// The same for a revert; see Revert::revertedDigest. Error: Usage, if the project cannot be deployed.
    [[nodiscard]] Result<> revertProject(Project project, const QString &revertedDigest);
    /// The inputs for these secrets, with the local files and the origin of the project file.
    [[nodiscard]] Result<PlanInputs> inputsWith(Secrets secrets) const;
    /// What the store holds already: nothing is generated, asked for or stored.
    [[nodiscard]] Result<Secrets> knownSecrets() const;
    /// Masks the stored secrets in host output. If the store cannot be read, it masks by pattern only.
    [[nodiscard]] Redactor redactor() const;
    /// Asks every host. `mustAll`: a host that does not answer is an error that names all of them. `candidates`: also what is slow to tell,
    /// the offers of its package sources and whether its clock is synchronized.
    [[nodiscard]] Result<Survey> ask(bool mustAll, const Transports &known = {}, bool candidates = false) const;

    /// Asks every host what its services do now: less, and faster. Hosts that do not answer are among the failures.
    [[nodiscard]] Result<Survey> look(const Transports &known = {}) const;
    /// As look(), with the health checks.
    [[nodiscard]] Result<Survey> checkHealth(const Transports &known) const;
    void connectWith(SshOptions options);
    /// New connections to the hosts, for a workflow; with `peer`, also to those of the other site.
    [[nodiscard]] ClusterSession cluster(std::optional<Project> peer = {}) const;

    [[nodiscard]] const std::shared_ptr<SecretStore> &secrets() const { return secrets_; }
    [[nodiscard]] const Project &project() const { return project_; }
    [[nodiscard]] const CommonOptions &common() const { return common_; }
    [[nodiscard]] const TransportFactory &connect() const { return connect_; }
    [[nodiscard]] std::stop_token stop() const { return interrupt_->token(); }

private:
    Session() = default;
    /// Names in the store are as the project has them; others are told.
    [[nodiscard]] Result<> requireKnownNames(const QStringList &stored) const;
    [[nodiscard]] Result<Survey> checked(Survey found, bool mustAll) const;

    CommonOptions common_;
    Project project_;
    std::shared_ptr<SecretStore> secrets_;
    std::unique_ptr<Interrupt> interrupt_;
    TransportFactory connect_;
    QString revertedDigest_;
    bool certificatesOptional_ = false;
};

/// Of a file that a command is to make; "" = none. Error: Usage.
[[nodiscard]] Result<> requireAbsent(const QString &fileName);

/// A line a finding: "problem  hosts[1].address: …".
[[nodiscard]] QString describe(const Finding &finding);

/// A private key has several lines. Pasted at a prompt, all but the first would reach the shell.
[[nodiscard]] std::optional<Error> refusalToPrompt(const RequiredSecret &required);

} // namespace howdah::ctl
