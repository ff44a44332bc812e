#include "tests/support/promised_fields.h"

#include "tests/support/source_path.h"

#include <gtest/gtest.h>

#include <QDirIterator>
#include <QFile>
#include <QJsonArray>
#include <QJsonObject>

namespace howdah::test {

namespace {

QString typeOf(const QJsonValue &value)
{
    switch (value.type()) {
    case QJsonValue::Null: return QStringLiteral("null");
    case QJsonValue::Bool: return QStringLiteral("boolean");
    case QJsonValue::Double: return QStringLiteral("number");
    case QJsonValue::String: return QStringLiteral("string");
    case QJsonValue::Array: return QStringLiteral("array");
    case QJsonValue::Object: return QStringLiteral("object");
    case QJsonValue::Undefined: break;
    }
    return QStringLiteral("absent");
}

/// Whether an object or an array may be missing is said by its own line.
void collect(const QJsonValue &value, QStringList path, QStringList &types)
{
    if (path.isEmpty()) {
        types << typeOf(value);
        return;
    }
    if (!value.isObject())
        return;
    QString key = path.takeFirst();
    const bool isEach = key.endsWith(QLatin1String("[]"));
    if (isEach)
        key.chop(2);
    const QJsonValue inner = value.toObject().value(key);
    if (!isEach)
        collect(inner, path, types);
    for (const QJsonValue item : isEach ? inner.toArray() : QJsonArray())
        collect(item, path, types);
}

/// Adds the path of every value that is neither an object nor an array.
void collectFields(const QJsonValue &value, const QString &path, const QStringList &elsewhere, QStringList &fields)
{
    if (elsewhere.contains(path))
        return;
    if (!value.isObject() && !value.isArray())
        fields << path;
    for (const QJsonValue item : value.toArray())
        collectFields(item, path + QStringLiteral("[]"), elsewhere, fields);
    const QJsonObject object = value.toObject();
    for (const QString &key : object.keys())
        collectFields(object.value(key), path.isEmpty() ? key : path + QLatin1Char('.') + key, elsewhere, fields);
}

QString sorted(QStringList types)
{
    types.removeDuplicates();
    types.sort();
    return types.isEmpty() ? QStringLiteral("absent") : types.join(QStringLiteral(" | "));
}

} // namespace

QStringList promisedLines(const QString &file)
{
    QFile text(sourcePath(QStringLiteral("/tests/cases/promises/")) + file);
    EXPECT_TRUE(text.open(QIODevice::ReadOnly)) << text.fileName().toStdString();
    QStringList lines;
    for (const QString &line : QString::fromUtf8(text.readAll()).split(QLatin1Char('\n'))) {
        if (!line.trimmed().isEmpty() && !line.startsWith(QLatin1Char('#')))
            lines << line;
    }
    EXPECT_FALSE(lines.isEmpty()) << text.fileName().toStdString();
    return lines;
}

void expectPromised(const QString &file, const std::vector<QJsonValue> &samples, const QStringList &elsewhere)
{
    QStringList unlisted;
    for (const QJsonValue &sample : samples)
        collectFields(sample, {}, elsewhere, unlisted);
    unlisted.removeDuplicates();
    for (const QString &line : promisedLines(QStringLiteral("fields/") + file)) {
        const QString field = line.section(QLatin1Char(' '), 0, 0);
        unlisted.removeAll(field);
        const QString promised =
            sorted(line.mid(field.size()).remove(QLatin1Char(' ')).split(QLatin1Char('|'), Qt::SkipEmptyParts));
        QStringList types;
        for (const QJsonValue &sample : samples)
            collect(sample, field.split(QLatin1Char('.')), types);
        if (sorted(types) != promised)
            ADD_FAILURE() << file.toStdString() << " promises the field " << field.toStdString() << " as "
                          << promised.toStdString() << ", and it is " << sorted(types).toStdString();
    }
    EXPECT_TRUE(unlisted.isEmpty()) << "add to " << file.toStdString() << ": " << unlisted.join(", ").toStdString();
}

void expectWords(const QString &field, const QStringList &now)
{
    QStringList unlisted = now;
    unlisted.removeDuplicates();
    unlisted.removeAll(QString());
    for (const QString &line : promisedLines(QStringLiteral("words.txt"))) {
        QStringList words = line.split(QLatin1Char(' '), Qt::SkipEmptyParts);
        if (words.takeFirst() != field)
            continue;
        for (const QString &word : words) {
            unlisted.removeAll(word);
            EXPECT_TRUE(now.contains(word))
                << field.toStdString() << " never says " << word.toStdString() << " any more";
        }
    }
    EXPECT_TRUE(unlisted.isEmpty()) << "add to words.txt: " << field.toStdString() << ' '
                                    << unlisted.join(' ').toStdString();
}

StoredFiles::StoredFiles(const QString &release)
{
    const QDir samples(sourcePath(QStringLiteral("/tests/cases/promises/stored/")) + release);
    EXPECT_TRUE(samples.exists()) << samples.path().toStdString();
    for (QDirIterator each(samples.path(), QDir::Files, QDirIterator::Subdirectories); each.hasNext();) {
        const QString sample = each.next();
        const QString target = path(samples.relativeFilePath(sample));
        QDir().mkpath(QFileInfo(target).path());
        // Git does not keep mode 0600, which a secrets file needs.
        EXPECT_TRUE(QFile::copy(sample, target) && QFile::setPermissions(target, QFile::ReadOwner | QFile::WriteOwner))
            << target.toStdString();
    }
    qputenv("XDG_DATA_HOME", copy_.path().toUtf8());
}

StoredFiles::~StoredFiles()
{
    if (previous_.isEmpty())
        qunsetenv("XDG_DATA_HOME");
    else
        qputenv("XDG_DATA_HOME", previous_);
}

} // namespace howdah::test
