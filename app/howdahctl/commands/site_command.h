#pragma once

#include "app/howdahctl/arguments.h"
#include "core/project/project.h"

namespace howdah::ctl {

void addPeerOptions(CLI::App *command, Arguments &arguments, PeerOptions &peer);

/// runDeploy(). With --peer, the other site is deployed too whenever it has to learn of a change.
[[nodiscard]] int runDeployWithPeer(const CommonOptions &common, const DeployOptions &options);

/// Must outlive the parsing; its callback leaves the exit code in `code`.
class SiteCommand {
public:
    SiteCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

private:
    [[nodiscard]] int run() const;
    [[nodiscard]] int add() const;
    [[nodiscard]] int rejoin(const Project &peer) const;

    const CommonOptions &common_;
    PeerOptions peer_;
    QString action_;
    QString to_;
    bool overwrites_ = false;
};

} // namespace howdah::ctl
