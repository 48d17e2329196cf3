package main

import "io/fs"

// A oneFile is a folder without any other file.
type oneFile struct {
	folder fs.FS
	file   fs.FileInfo
}

func (f oneFile) Open(name string) (fs.File, error) {
	if _, err := f.Stat(name); err != nil {
		return nil, err
	}
	return f.folder.Open(name)
}

func (f oneFile) Stat(name string) (fs.FileInfo, error) {
	if name != "." && name != f.file.Name() {
		return nil, &fs.PathError{Op: "stat", Path: name, Err: fs.ErrNotExist}
	}
	return fs.Stat(f.folder, name)
}

func (f oneFile) ReadDir(name string) ([]fs.DirEntry, error) {
	if name != "." {
		return nil, &fs.PathError{Op: "readdir", Path: name, Err: fs.ErrNotExist}
	}
	return []fs.DirEntry{fs.FileInfoToDirEntry(f.file)}, nil
}
