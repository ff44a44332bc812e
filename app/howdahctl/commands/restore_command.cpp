#include "app/howdahctl/commands/restore_command.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/terminal/console.h"

#include <algorithm>

namespace howdah::ctl {

void TargetOptions::addTo(CLI::App *command, Arguments &arguments)
{
    options_ = {
        {arguments.text(command, "--to", text_, "Recovery target time (ISO 8601 with time zone)", timeKind),
         TargetKind::Time},
        {arguments.text(command, "--to-lsn", text_, "Recovery target LSN, for example 0/3000060", "LSN"),
         TargetKind::Lsn},
        {arguments.text(command, "--to-xid", text_, "Recovery target transaction ID", "XID"), TargetKind::Xid},
        {arguments.text(command, "--to-name", text_, "Recovery target: the newest restore point with this name"),
         TargetKind::Name},
        {arguments.text(command, "--backup", text_, "Recovery target: the end of this backup", "LABEL"),
         TargetKind::Backup},
        {command->add_flag("--latest")->description("Recovery target: the end of the WAL archive"),
         TargetKind::Latest}};
    command->add_flag("--exclusive", exclusive_,
                      "With --to-lsn or --to-xid: stop just before the target, not just after it");
}

void TargetOptions::addBeforeDrop(CLI::App *command)
{
    options_.emplace_back(command->add_flag("--before-drop")
                              ->description("Recovery target: just before the table was last dropped or truncated")
                              ->needs("--table"),
                          TargetKind::BeforeDrop);
}

bool TargetOptions::isGiven() const
{
    return exclusive_ || std::ranges::any_of(options_, [](const auto &option) { return option.first->count() > 0; });
}

Result<RecoveryTarget> TargetOptions::target() const
{
    std::vector<TargetKind> given;
    for (const auto &[option, kind] : options_) {
        const bool isFlag = kind == TargetKind::Latest || kind == TargetKind::BeforeDrop;
        if (option->count() > 0 && (!isFlag || option->as<bool>()))
            given.push_back(kind);
    }
    if (given.size() != 1)
        return fail(ErrorKind::Usage, QStringLiteral("exactly one recovery target is required"),
                    QStringLiteral("Specify --to, --to-lsn, --to-xid, --to-name, --backup or --latest."));
    if (exclusive_ && given.front() != TargetKind::Lsn && given.front() != TargetKind::Xid)
        return fail(ErrorKind::Usage, QStringLiteral("--exclusive requires --to-lsn or --to-xid"));
    Result<RecoveryTarget> target = parseRecoveryTarget(given.front(), text_);
    if (target)
        target->exclusive = exclusive_;
    return target;
}

RestoreCommand::RestoreCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
{
    CLI::App *restore =
        app.add_subcommand("restore", "Point-in-time recovery (PITR) of the cluster, or to a separate directory");
    arguments.commonWithOutput(restore, common);
    arguments.workflow(restore, common);
    target_.addTo(restore, arguments);
    restore->add_option("--repo", order_.repository, "Repository to restore from: 1 (default) or 2")
        ->check(CLI::Range(1, 2));
    arguments.text(restore, "--repo-time", order_.earlier.time,
                   "Read a versioned bucket as it was at this time, before its objects were deleted", timeKind);
    arguments.text(restore, "--repo-path", order_.earlier.path,
                   "Read the repository under the path that it had before");
    arguments.text(restore, "--on", order_.on, "Member to restore on (default: chosen by Howdah)", memberKind);
    restore
        ->add_option("--timeline", order_.timeline,
                     "Recovery target timeline, for example one abandoned by an earlier restore")
        ->check(CLI::PositiveNumber);
    CLI::Option *onlyCopy =
        restore->add_flag("--only-copy", order_.onlyCopy,
                          "Only restore to a separate directory on one member (see --on); do not change the cluster");
    restore
        ->add_flag("--in-place", order_.inPlace,
                   "Overwrite the data directory if there is no space for a second one; one member stays untouched")
        ->excludes(onlyCopy);
    restore->add_flag("--allow-bad-pages", order_.allowBadPages,
                      "If no intact backup leads to the target, use one that has pages with checksum errors");
    extract_.addTo(restore, arguments);
    target_.addBeforeDrop(restore);
    restore->add_flag("-y,--yes", common.assumeYes, "With --only-copy or --database: do not ask for confirmation");
    arguments.text(restore, "--confirm", common.confirm,
                   "Cluster name, to confirm the loss of all changes after the recovery target", clusterKind);
    restore->footer(
        "Specify exactly one recovery target.\n"
        "Restores to a separate directory on one member while the cluster stays online. When the recovery target is "
        "reached, that\ndirectory replaces the member's data directory, and the other members follow it."
        "\nThe old data directories are renamed and kept.\nNothing is changed until you confirm: "
        "at the prompt, with --confirm, or, for --only-copy and --database, with --yes.\nExit codes: 0 success, 4 "
        "refused, 5 the "
        "cluster accepts connections but problems remain, 6 not confirmed.");
    restore->callback([this, &common, &code] {
        const Result<RecoveryTarget> target = target_.target();
        order_.target = target.value_or(RecoveryTarget());
        code = !target              ? report(target.error())
               : extract_.isGiven() ? extract_.run(common, order_)
                                    : runRestore(common, order_);
    });
}

} // namespace howdah::ctl
