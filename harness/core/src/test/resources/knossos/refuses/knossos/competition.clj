(ns knossos.competition
  "A stand-in that finds every history invalid.")

(defn analysis [_ history _]
  {:valid? false, :op (last history)})
