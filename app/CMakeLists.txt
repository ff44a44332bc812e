# What a program needs to be one like any other: its manual page, which it prints itself, and what lets shells ask it for what can be typed.
# Each program is a package, and what is installed with it is its component.
function(howdah_install_program program other)
    # The commit is in it: only this file is compiled anew for the next one.
    set_source_files_properties(main.cpp PROPERTIES COMPILE_DEFINITIONS HOWDAH_VERSION="${HOWDAH_VERSION}")

    set(page "${CMAKE_CURRENT_BINARY_DIR}/${program}.1")
    add_custom_command(OUTPUT "${page}.gz"
        COMMAND "${CMAKE_COMMAND}" -E env LC_ALL=C.UTF-8 "$<TARGET_FILE:${program}>" --man ${other} > "${page}"
        COMMAND gzip -9nf "${page}"
        DEPENDS ${program})
    add_custom_target(${program}_page ALL DEPENDS "${page}.gz")

    set(shells "${CMAKE_SOURCE_DIR}/resources/completion")
    install(TARGETS ${program} COMPONENT ${program})
    install(FILES "${page}.gz" DESTINATION "${CMAKE_INSTALL_MANDIR}/man1" COMPONENT ${program})
    # Each package has its own copy of the manual, because either can be installed without the other.
    install(DIRECTORY "${CMAKE_SOURCE_DIR}/resources/help/" DESTINATION "${CMAKE_INSTALL_DATADIR}/${program}/manual" COMPONENT ${program})
    install(DIRECTORY "${CMAKE_SOURCE_DIR}/resources/pictures" DESTINATION "${CMAKE_INSTALL_DATADIR}/${program}" COMPONENT ${program}
        FILES_MATCHING PATTERN "*.png")
    install(FILES "${shells}/howdah.bash" DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions" RENAME ${program} COMPONENT ${program})
    install(FILES "${shells}/howdah.fish" DESTINATION "${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d" RENAME ${program}.fish COMPONENT ${program})
    install(FILES "${shells}/howdah.zsh" DESTINATION "${HOWDAH_ZSH_FUNCTIONS}" RENAME _${program} COMPONENT ${program})
endfunction()
set(HOWDAH_ZSH_FUNCTIONS "${CMAKE_INSTALL_DATADIR}/zsh/site-functions" CACHE STRING "Where zsh looks for completions; Debian's packages have a place of their own")

add_subdirectory(usage)
add_subdirectory(howdahctl)
if(HOWDAH_BUILD_DESKTOP)
    add_subdirectory(howdah)
endif()
