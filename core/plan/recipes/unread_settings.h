#pragma once

#include "core/plan/plan_builder.h"

namespace howdah {

/// Settings that a running service takes over when it is told to. A run may be cut between writing them and telling it, and the next plan
/// would find every file as it should be: a mark on the host tells it. It lies below /run, because a reboot takes the settings over, too.
class UnreadSettings {
public:
    /// Programs are taken over by a restart alone: their mark is another one, which no reload removes.
    enum class Of { Settings, Program };
    UnreadSettings(const HostFacts &facts, QString unit, Of what = Of::Settings);

    /// Before the step writes files that the unit reads; `changes`: whether any of them will change.
    void expect(StepBuilder &step, bool changes);
    /// Changed now, or by a run that was cut: the unit has to be told.
    [[nodiscard]] bool any() const { return any_; }
    /// By a run that was cut, whether the unit runs or not.
    [[nodiscard]] bool isMarked() const { return marked_; }
    /// Behind the command that tells it.
    void settle(StepBuilder &step) const;

    /// Where the mark lies.
    [[nodiscard]] static QString markOf(const QString &unit, Of what = Of::Settings);

private:
    Of what_;
    QString unit_;
    bool runs_;
    bool marked_; ///< by a run that was cut
    bool any_;
};

} // namespace howdah
