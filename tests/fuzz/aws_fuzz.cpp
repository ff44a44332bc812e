#include "core/import/aws_profiles.h"
#include "tests/fuzz/bytes.h"
#include "tests/fuzz/parts.h"

// The AWS credentials file and the config file, separated by a line of dashes.

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    using namespace howdah;
    const QByteArrayList files = fuzz::parts(fuzz::bytes(data, size));
    for (const AwsProfile &profile : parseAwsProfiles(files.value(0), files.value(1))) {
        fuzz::require(!profile.name.isEmpty());
        fuzz::require(profile.unusable.has_value() == profile.accessKey.isEmpty());
        fuzz::require(profile.unusable.has_value() == profile.secretKey.isEmpty());
        fuzz::require(!profile.secretKey.reveal().contains('\n'));
    }
    return 0;
}
