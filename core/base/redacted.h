#pragma once

#include "core/base/error.h"
#include "core/base/redactor.h"
#include "core/base/text_only.h"

namespace howdah {

/// Keeps the tasks.
[[nodiscard]] inline Advice redacted(const Advice &advice, const Redactor &redactor)
{
    Advice masked = redactor.redact(textOnly(advice));
    for (const NextTask &task : advice.tasks)
        masked.tasks.push_back({task.id, redactor.redact(task.subject), redactor.redact(task.command)});
    return masked;
}

/// Host output can be quoted in every part of an error.
[[nodiscard]] inline Error redacted(const Error &error, const Redactor &redactor)
{
    return {error.kind, redactor.redact(error.what), redacted(error.hint, redactor), redactor.redact(error.evidence),
            error.code};
}

} // namespace howdah
