// Registers in bbolt, behind HTTP: server ADDRESS FOLDER concurrent|serial
package main

import (
	"io"
	"log"
	"net/http"
	"os"
	"sync"

	bolt "go.etcd.io/bbolt"
)

var bucket = []byte("registers")

func main() {
	db, err := bolt.Open(os.Args[2]+"/db", 0o600, nil)
	if err == nil {
		err = db.Update(func(tx *bolt.Tx) error {
			_, err := tx.CreateBucketIfNotExists(bucket)
			return err
		})
	}
	if err != nil {
		log.Fatal(err)
	}
	var lock sync.Mutex
	log.Fatal(http.ListenAndServe(os.Args[1], http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if os.Args[3] == "serial" {
			lock.Lock()
			defer lock.Unlock()
		}
		if err := serve(db, w, r); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})))
}

func serve(db *bolt.DB, w io.Writer, r *http.Request) error {
	key := []byte(r.URL.Path)
	if r.Method == http.MethodGet {
		return db.View(func(tx *bolt.Tx) error {
			_, err := w.Write(tx.Bucket(bucket).Get(key))
			return err
		})
	}
	value, err := io.ReadAll(r.Body)
	if err != nil {
		return err
	}
	return db.Update(func(tx *bolt.Tx) error { return tx.Bucket(bucket).Put(key, value) })
}
