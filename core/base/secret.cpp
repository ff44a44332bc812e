#include "core/base/secret.h"

#include <sodium.h>

namespace howdah {

Secret::~Secret()
{
    // Shared buffers belong to the other holder too; the last one wipes.
    if (value_.isEmpty() || !value_.isDetached())
        return;
    // isDetached() does not wait for what another thread read before it gave its share back; taking a share does.
    {
        const QByteArray share = value_;
    }
    sodium_memzero(value_.data(), static_cast<std::size_t>(value_.size()));
}

} // namespace howdah
