#pragma once

#include "ui/document/workspace.h"
#include "ui/widgets/state.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace howdah {
struct AwsProfile;
}

namespace howdah::ui {

class StateIcon;

/// The credentials choice with a button that copies the keys of an AWS profile into the vault. The files are read only on that click.
class AwsProfileField final : public QWidget {
    Q_OBJECT

public:
    AwsProfileField(Workspace &workspace, QWidget *choice, QWidget *parent = nullptr);

    void setOffered(bool offered);

Q_SIGNALS:
    void regionFound(const QString &region);

private:
    void offerProfiles();
    void use(const AwsProfile &profile);
    void showResult(State state, const QString &text);

    Workspace &workspace_;
    QPushButton *read_;
    StateIcon *state_;
    QLabel *result_;
};

} // namespace howdah::ui
