#include "app/howdahctl/command_guide.h"

#include <string>
#include <vector>

namespace howdah::ctl {

namespace {

struct GuideGroup {
    std::string title;
    std::vector<std::string> examples; ///< each begins with the name of its command
};

std::vector<GuideGroup> guideGroups()
{
    return {
        {"Set up and deploy",
         {"new prod.howdah", "schema", "ping prod.howdah", "check prod.howdah", "check prod.howdah --offline",
          "plan prod.howdah", "plan prod.howdah --diff", "deploy prod.howdah", "deploy prod.howdah --yes --no-input",
          "connect prod.howdah --for jdbc --ca ca.pem", "connect prod.howdah --direct",
          "connect prod.howdah --user bi --read-only --for uri --with-password", "pull prod.howdah --with-secrets",
          "pull prod.howdah --from pg1.example.net --with-secrets"}},
        {"Monitor",
         {"status prod.howdah", "status prod.howdah -o json", "status prod.howdah --nagios", "activity prod.howdah pg1",
          "activity prod.howdah --cancel 4711", "logs prod.howdah pg2 --of etcd --follow", "history prod.howdah",
          "report prod.howdah --days 30", "monitoring export prod.howdah prometheus", "monitoring test prod.howdah"}},
        {"Users and access",
         {"users prod.howdah", "users prod.howdah --rules", "users prod.howdah --repair app",
          "reach prod.howdah bi app 10.1.0.31"}},
        {"Migration",
         {"migrate prod.howdah check --source postgresql://admin@old.example.com/shop --online",
          "migrate prod.howdah start --source postgresql://admin@old.example.com/shop --online",
          "migrate prod.howdah status", "migrate prod.howdah cutover --confirm prod"}},
        {"Company network",
         {"certificates prod.howdah --request requests", "certificates prod.howdah --import signed/*.pem root.pem",
          "secret-manager --command ~/bin/howdah-pass", "secret-manager --copy prod.howdah --secrets prod.secrets"}},
        {"High availability",
         {"switchover prod.howdah --candidate pg2", "switchover prod.howdah --at 2030-05-01T02:00+02:00",
          "failover prod.howdah pg2 --confirm prod", "pause prod.howdah", "resume prod.howdah",
          "reinit prod.howdah pg3", "drill prod.howdah", "drill prod.howdah --crash --confirm prod -o json"}},
        {"Standby site",
         {"site west.howdah add --peer prod.howdah", "site prod.howdah switch --peer west.howdah --to west",
          "site west.howdah promote --confirm west", "site prod.howdah rejoin --peer west.howdah"}},
        {"Maintenance",
         {"restart prod.howdah pg2", "restart prod.howdah --role any --pending", "reload prod.howdah pg2",
          "config prod.howdah --set postgresql.parameters.log_min_duration_statement=500",
          "start prod.howdah pg2 patroni", "stop prod.howdah pg2 patroni", "update prod.howdah --check",
          "update prod.howdah --at 02:00 --until 04:00", "upgrade prod.howdah --to 18 --check",
          "upgrade prod.howdah --to 18 --rehearse", "upgrade prod.howdah --to 18 --confirm prod",
          "upgrade prod.howdah --rollback", "rotate prod.howdah", "rotate prod.howdah database-owner/app",
          "rotate prod.howdah --user web", "rotate prod.howdah --user web --finish", "renew prod.howdah --host pg2"}},
        {"Backup and recovery",
         {"backup prod.howdah --type diff --repo 2", "verify prod.howdah", "verify prod.howdah --repo 2 --on pg3",
          "restore prod.howdah --to 2030-05-01T09:59:00+02:00 --only-copy",
          "restore prod.howdah --to 2030-05-01T09:59:00+02:00 --confirm prod",
          "restore prod.howdah --to-xid 759 --exclusive --confirm prod",
          "restore prod.howdah --latest --repo 2 --only-copy",
          "restore prod.howdah --to-xid 759 --exclusive --database app --table orders --as orders_old",
          "restore prod.howdah --to 2030-05-01T09:59:00+02:00 --database app --dump app.dump", "copies prod.howdah",
          "copies prod.howdah --open pg1:/data1/data_prod.before-restore-20300501-080000",
          "restore prod.howdah --before-drop --database app --table orders", "release-slots prod.howdah cdc",
          "recover prod.howdah --dry-run"}},
        {"Recovery kit",
         {"save-kit prod.howdah prod.howdah-kit", "open-kit prod.howdah-kit prod.howdah",
          "open-kit prod.howdah-kit prod.howdah --rebuild --host pg1=192.0.2.31 --device pg1:/data1=/dev/vdb",
          "check-kit prod.howdah", "runbook prod.howdah"}},
        {"Remove",
         {"remove prod.howdah pg4", "remove prod.howdah pg3 --etcd-to lb1", "decommission prod.howdah --dry-run",
          "decommission prod.howdah --confirm prod"}},
        {"Migrate",
         {"import hosts.cfg -o prod.howdah", "adopt db1.example.com db2.example.com -o prod.howdah",
          "give-back prod.howdah", "clone prod.howdah staging.howdah",
          "clone prod.howdah staging.howdah --to 2030-05-01T09:59:00+02:00"}},
    };
}

} // namespace

void addCommandGuide(CLI::App &app)
{
    const std::string exitCodes = app.get_footer();
    for (const GuideGroup &group : guideGroups()) {
        for (const std::string &example : group.examples) {
            CLI::App *command = app.get_subcommand(example.substr(0, example.find(' ')));
            // A command without notes of its own inherits the program's.
            std::string notes = command->get_footer() == exitCodes ? std::string() : command->get_footer();
            if (command->get_group() != group.title)
                notes += notes.empty() ? "Examples:" : "\n\nExamples:";
            command->group(group.title)->footer(notes.append("\n  howdahctl ").append(example));
        }
    }
    app.footer(exitCodes
               + "\n\nExamples:\n  howdahctl new prod.howdah\n  howdahctl deploy prod.howdah\n"
                 "  howdahctl status prod.howdah\n  howdahctl restore --help");
}

} // namespace howdah::ctl
