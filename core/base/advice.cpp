#include "core/base/advice.h"

namespace howdah {

Advice advise(const QString &format, std::initializer_list<Advice> parts)
{
    Advice advice;
    for (qsizetype i = 0; i < format.size(); ++i) {
        const int number = format[i] == u'%' && i + 1 < format.size() ? format[i + 1].digitValue() : 0;
        if (number < 1 || std::cmp_greater(number, parts.size())) {
            advice += format[i];
            continue;
        }
        const Advice &part = *std::next(parts.begin(), number - 1);
        advice += part;
        advice.tasks.insert(advice.tasks.end(), part.tasks.begin(), part.tasks.end());
        ++i;
    }
    return advice;
}

} // namespace howdah
