#!/bin/sh
# Draws topology.png, the diagram in resources/help/concepts.md. Requires ImageMagick and the DejaVu fonts.
# The background is opaque, so that the diagram is legible in light and dark themes.
set -eu
cd "$(dirname "$0")"

ink='#1f2933' blue='#1d5fa8' green='#1e7a46' amber='#9a5b00' gray='#5f6b7a'

# box LEFT TOP RIGHT BOTTOM FILL STROKE
box() { echo "fill '$5' stroke '$6' roundrectangle $1,$2 $3,$4 6,6"; }

# label CENTER BASELINE TEXT [COLOR] [FONT]
label() { echo "stroke none fill '${4:-$ink}' font '${5:-DejaVu-Sans}' text $1,$2 '$3'"; }
title() { label "$1" "$2" "$3" "$ink" DejaVu-Sans-Bold; }

# line COLOR POINTS
line() { echo "fill none stroke '$1' polyline $2"; }

# tip COLOR X Y DEGREES: an arrowhead; 0 points right, 90 points down
tip() { echo "push graphic-context stroke none fill '$1' translate $2,$3 rotate $4 polygon 0,0 -9,-4 -9,4 pop graphic-context"; }

# member CENTER TITLE FILL STROKE
member() {
    box $(($1 - 80)) 184 $(($1 + 80)) 324 '#f3f5f7' "$gray"
    title "$1" 204 "$2"
    box $(($1 - 68)) 214 $(($1 + 68)) 244 "$3" "$4"
    label "$1" 234 PostgreSQL
    box $(($1 - 68)) 250 $(($1 + 68)) 278 white "$gray"
    label "$1" 269 Patroni
    box $(($1 - 68)) 284 $(($1 + 68)) 312 white "$gray"
    label "$1" 303 etcd
}

drawing() {
    echo "font-size 13 text-anchor middle stroke-width 1.5"
    box 270 14 410 46 white "$gray"
    title 340 35 Applications
    line "$ink" '340,46 340,70' && tip "$ink" 340 76 90
    box 250 76 430 112 '#f3f5f7' "$gray"
    title 340 99 'lb1: HAProxy'

    line "$green" '340,112 340,178' && tip "$green" 340 184 90
    label 402 152 '5000: read/write' "$green"
    line "$blue" '250,94 100,94 100,178' && tip "$blue" 100 184 90
    line "$blue" '430,94 580,94 580,178' && tip "$blue" 580 184 90
    label 172 86 '5001: read-only' "$blue"
    label 508 86 '5001: read-only' "$blue"

    member 100 'pg2: replica' '#e1edfb' "$blue"
    member 340 'pg1: leader' '#dff3e6' "$green"
    member 580 'pg3: replica' '#e1edfb' "$blue"
    line "$ink" '272,229 174,229' && tip "$ink" 168 229 180
    line "$ink" '408,229 506,229' && tip "$ink" 512 229 0
    label 220 221 WAL && label 460 221 WAL
    line "$gray" '168,298 272,298' && line "$gray" '408,298 512,298'
    label 220 290 quorum "$gray" && label 460 290 quorum "$gray"

    line "$amber" '340,324 340,362' && tip "$amber" 340 368 90
    label 432 351 'backups, archived WAL' "$amber"
    box 200 368 480 404 '#fdf0d9' "$amber"
    title 340 391 'pgBackRest repository'
}

convert -size 680x418 xc:white -draw "$(drawing)" -strip -depth 8 PNG24:topology.png
