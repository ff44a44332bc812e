# What the rpm of howdahctl holds.
#
#   cmake -DBUILD=build/package -DROOT=FOLDER -P packaging/rpm/root.cmake
#
# Every library comes along, glibc and its loader too: release 9 has no Qt 6 of its own, and a glibc that is older than any Debian's that builds Howdah.
cmake_minimum_required(VERSION 3.25)
include("${CMAKE_CURRENT_LIST_DIR}/../cmake/HowdahBringLibraries.cmake")

set(own /usr/lib64/howdahctl)
set(program "${ROOT}/usr/bin/howdahctl")
file(REMOVE_RECURSE "${ROOT}")
execute_process(COMMAND "${CMAKE_COMMAND}" --install "${BUILD}" --component howdahctl --prefix "${ROOT}/usr" --strip OUTPUT_QUIET COMMAND_ERROR_IS_FATAL ANY)
file(REMOVE_RECURSE "${ROOT}/usr/share/doc")
file(RENAME "${ROOT}/usr/share/zsh/vendor-completions" "${ROOT}/usr/share/zsh/site-functions")

execute_process(COMMAND patchelf --print-interpreter "${program}" OUTPUT_VARIABLE loader OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
file(GLOB keychain /usr/lib/*-linux-gnu/libsecret-1.so.0) # loaded by name
file(GET_RUNTIME_DEPENDENCIES EXECUTABLES "${program}" MODULES ${keychain} RESOLVED_DEPENDENCIES_VAR libraries)
howdah_bring_libraries("${ROOT}${own}" "${ROOT}/usr/share/licenses/howdahctl" ${libraries} ${keychain} "${loader}")
cmake_path(GET loader FILENAME loader)
execute_process(COMMAND patchelf --set-interpreter "${own}/${loader}" "${program}" COMMAND_ERROR_IS_FATAL ANY)
execute_process(COMMAND patchelf --force-rpath --set-rpath "${own}" "${program}" COMMAND_ERROR_IS_FATAL ANY)
