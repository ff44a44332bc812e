# HOWDAH_VERSION: what the programs say of themselves, "0.9.0 (1a2b3c4)" where they are built from git, else the bare number of project().
# HOWDAH_BUILD_NUMBER: tells packages of one version apart; a later commit has the greater one.

include_guard(GLOBAL)

set(HOWDAH_VERSION "${PROJECT_VERSION}")
set(HOWDAH_BUILD_NUMBER 1)

function(_howdah_git result)
    # Whoever builds need not own the checkout.
    execute_process(COMMAND "${CMAKE_COMMAND}" -E env TZ=UTC git -c safe.directory=* ${ARGN}
        WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}"
        OUTPUT_VARIABLE output
        OUTPUT_STRIP_TRAILING_WHITESPACE
        ERROR_QUIET)
    set(${result} "${output}" PARENT_SCOPE)
endfunction()

# Not the repository of somebody who has unpacked a tarball in it.
_howdah_git(_howdah_folder rev-parse --show-toplevel)
file(REAL_PATH "${CMAKE_SOURCE_DIR}" _howdah_source)
if(_howdah_folder STREQUAL _howdah_source)
    _howdah_git(_howdah_commit rev-parse --short=7 HEAD)
    _howdah_git(_howdah_time log -1 --date=format-local:%Y%m%d%H%M%S --format=%cd)
    if(_howdah_commit)
        set(HOWDAH_VERSION "${PROJECT_VERSION} (${_howdah_commit})")
        set(HOWDAH_BUILD_NUMBER "${_howdah_time}.${_howdah_commit}")
    endif()
    # Where another commit is checked out, this is asked again.
    _howdah_git(_howdah_log rev-parse --path-format=absolute --git-path logs/HEAD)
    if(EXISTS "${_howdah_log}")
        set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${_howdah_log}")
    endif()
endif()
