#pragma once

#include "app/howdahctl/command_line.h"

#include "core/base/error.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace howdah::ctl {

// With -o json, stdout has one object: the command's result, with the field "error" if the command has failed.

void setJsonResult(const QJsonObject &result, QJsonDocument::JsonFormat format = QJsonDocument::Compact);
/// Adds a field to whatever result the command sets.
void addJsonField(const QString &name, const QJsonValue &value);
/// Prints a line of the result for people. With JSON output, appends it to the field "details" instead, and the result gets "done".
void printDetail(const CommonOptions &common, const QString &line);
/// The first error is kept; later ones are usually its consequences.
void setJsonError(const Error &error);
/// Prints and clears the result and the error. Prints nothing if there is neither.
void printJsonResult(int exitCode);

} // namespace howdah::ctl
