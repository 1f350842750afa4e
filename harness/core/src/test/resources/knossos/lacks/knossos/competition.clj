(ns knossos.competition
  "A stand-in that needs a library which is not on the class path."
  (:require [absent.library]))
