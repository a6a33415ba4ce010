package rankwatch

import (
	"slices"

	"fusebox.dev/run/internal/vitals"
)

// maxStores is the agent's limit.
const maxStores = 32

// addStore keeps the latest stores, one for each port. The message of a client keeps the threads of its server.
func (t *table) addStore(latest vitals.Store) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if at := slices.IndexFunc(t.stores, func(known vitals.Store) bool { return known.Port == latest.Port }); at >= 0 {
		if len(latest.Threads) == 0 {
			latest = t.stores[at]
		}
		t.stores = slices.Delete(t.stores, at, at+1)
	}
	t.stores = append(t.stores[max(0, len(t.stores)-maxStores+1):], latest)
}

func (t *table) knownStores() []vitals.Store {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	return slices.Clone(t.stores)
}
