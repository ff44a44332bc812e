#include "ui/widgets/forms/field_labels.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace howdah::ui {

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::FieldLabels)
};

QMap<QString, FieldLabel> &known()
{
    static QMap<QString, FieldLabel> labels;
    return labels;
}

} // namespace

const QMap<QString, FieldLabel> &fieldLabels()
{
    return known();
}

void labelField(const QString &field, const QString &label, const QString &page)
{
    if (!page.isEmpty())
        known().insert(field, {QString(label).remove(QLatin1Char('&')), page});
}

QString beneathField(QString text, const QString &field)
{
    if (!known().contains(field))
        return text;
    const QString label = withFieldLabels(field);
    if (text.startsWith(label))
        text.replace(0, label.size(), Words::tr("This field"));
    // In German, this preposition changes the article.
    return text.replace(Words::tr("in %1").arg(label), Words::tr("in this field"))
        .replace(label, Words::tr("this field"));
}

QString withFieldLabels(const QString &text)
{
    static const QRegularExpression field(QStringLiteral(R"(\b[a-z]+(?:\[\])?(?:[./_][a-z][a-z0-9-]*)+\b)"));
    QString shown;
    qsizetype done = 0;
    for (QRegularExpressionMatchIterator it = field.globalMatch(text); it.hasNext();) {
        const QRegularExpressionMatch match = it.next();
        shown += QStringView(text).mid(done, match.capturedStart() - done);
        auto label = known().constFind(match.captured());
        if (label == known().cend()) // a host's key is named without its host
            label = known().constFind(QStringLiteral("hosts[].") + match.captured());
        shown += label == known().cend() ? match.captured() : Words::tr("“%1” (%2)").arg(label->label, label->page);
        done = match.capturedEnd();
    }
    return shown + text.mid(done);
}

} // namespace howdah::ui
