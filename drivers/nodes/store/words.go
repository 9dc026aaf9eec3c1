package store

import (
	"bytes"
	"encoding/binary"
	"io"
	"strings"
)

// EncodeWords gives the format of requests, replies and log entries: a count, then each string after its length.
func EncodeWords(words []string) []byte {
	data := binary.BigEndian.AppendUint32(nil, uint32(len(words)))
	for _, word := range words {
		data = binary.BigEndian.AppendUint32(data, uint32(len(word)))
		data = append(data, word...)
	}
	return data
}

// DecodeWords reverses EncodeWords.
func DecodeWords(data []byte) ([]string, error) {
	return readWords(bytes.NewReader(data))
}

// readWords allocates as the bytes arrive, so a wrong length cannot exhaust the memory.
func readWords(in io.Reader) ([]string, error) {
	var count uint32
	if err := binary.Read(in, binary.BigEndian, &count); err != nil {
		return nil, err
	}
	var words []string
	for range count {
		var length uint32
		if err := binary.Read(in, binary.BigEndian, &length); err != nil {
			return nil, err
		}
		var word strings.Builder
		if _, err := io.CopyN(&word, in, int64(length)); err != nil {
			return nil, err
		}
		words = append(words, word.String())
	}
	return words, nil
}
