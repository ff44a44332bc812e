#pragma once

namespace howdah {

/// A visitor for std::visit, made of lambdas.
template <typename... Visitors> struct Overloaded : Visitors... {
    using Visitors::operator()...;
};
template <typename... Visitors> Overloaded(Visitors...) -> Overloaded<Visitors...>;

} // namespace howdah
