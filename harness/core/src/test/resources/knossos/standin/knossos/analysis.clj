(ns knossos.analysis
  "A stand-in for tests. The real one can explain a no forever; this one says so at once.")

(defn final-paths-for-config [_ _ _]
  (throw (AssertionError. "explaining takes forever")))
