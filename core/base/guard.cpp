#include "core/base/guard.h"

#include <QCoreApplication>

namespace howdah {

namespace {

struct GuardText {
    Q_DECLARE_TR_FUNCTIONS(howdah::Guard)
};

QStringList namesOf(const std::vector<Loss> &losses)
{
    QStringList names;
    for (const Loss &loss : losses)
        names << loss.what;
    return names;
}

} // namespace

Result<Consent> Consent::typed(const Peril &peril, const QString &name)
{
    Consent consent;
    if (peril.isNone())
        return consent;
    const QStringList lost = namesOf(peril.losses);
    // A peril without a name could be agreed to by typing nothing.
    if (peril.name.isEmpty() || name != peril.name)
        return fail(refusal(
            "not-confirmed",
            GuardText::tr("the loss of %1 was not confirmed; nothing was changed").arg(lost.join(QStringLiteral("; "))),
            GuardText::tr("type %1 to confirm").arg(peril.name)));
    consent.agreed_ = lost;
    return consent;
}

Result<> Consent::covers(const std::vector<Loss> &losses) const
{
    QStringList open;
    for (const QString &what : namesOf(losses)) {
        if (!agreed_.contains(what))
            open << what;
    }
    if (open.isEmpty())
        return {};
    return fail(refusal("not-confirmed",
                        GuardText::tr("the confirmation does not cover the loss of %1; nothing was changed")
                            .arg(open.join(QStringLiteral("; "))),
                        GuardText::tr("review what would be lost and confirm again")));
}

} // namespace howdah
