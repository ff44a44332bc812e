#pragma once

#include "core/base/error.h"
#include "core/base/redactor.h"

namespace howdah {

/// Host output can be quoted in every part of an error.
[[nodiscard]] inline Error redacted(const Error &error, const Redactor &redactor)
{
    return {error.kind, redactor.redact(error.what), redactor.redact(error.hint), redactor.redact(error.evidence),
            error.code};
}

} // namespace howdah
