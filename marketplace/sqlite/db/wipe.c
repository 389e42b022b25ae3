// A VFS that zeroes the unused space of each page when the page is written.
//
// With secure_delete SQLite overwrites deleted rows. But when it rebalances pages (rebuildPage), it leaves copies of
// moved rows in the gap between a page's cell pointers and its cells. A later delete overwrites only the current copy.
// This VFS wraps the default one with two changes: it zeroes a page's gap before each write, and PRAGMA wipe does so
// for all pages of the file. It leaves a file with auto_vacuum alone, because a pointer map can look like a B-tree page.
//
// sqlite3.h is inside the driver's module, so the few structures needed are declared here. They have not changed since
// 2011, and SQLite promises to keep them stable.

#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

typedef struct file {
  const struct methods *methods;
} file;

typedef struct methods { // sqlite3_io_methods
  int version;
  int (*close)(file *);
  int (*read)(file *, void *, int amount, int64_t at);
  int (*write)(file *, const void *, int amount, int64_t at);
  int (*truncate)(file *, int64_t);
  int (*sync)(file *, int);
  int (*size)(file *, int64_t *);
  void (*locks[3])(void);
  int (*control)(file *, int op, void *);
  void (*others[8])(void);
} methods;

typedef struct vfs { // sqlite3_vfs
  int version;
  int file_size;
  int longest_path;
  struct vfs *next;
  const char *name;
  void *data;
  int (*open)(struct vfs *, const char *name, file *, int flags, int *flags_out);
  void (*others[15])(void);
} vfs;

// The driver's package links in these SQLite functions.
extern vfs *sqlite3_vfs_find(const char *name) __attribute__((weak));
extern int sqlite3_vfs_register(vfs *, int make_default) __attribute__((weak));
extern int sqlite3_config(int option, ...) __attribute__((weak));

enum { ok = 0, error = 1, not_found = 12, no_memory = 7, is_main_db = 0x100, op_pragma = 14, count_memory = 9 };

// A file is the default VFS's file followed by this struct, which holds the wrapped methods.
typedef struct {
  methods ours;
  const methods *theirs;
} tail;

static vfs *theirs;
static vfs ours;

static size_t file_size(void) { return ((size_t)theirs->file_size + 15) & ~(size_t)15; }
static tail *tail_of(file *f) { return (tail *)((char *)f + file_size()); }

// Pages outside the B-trees start with a page number. Its first byte can look like a B-tree page type only in a file of
// 128 GiB or more.
static const int64_t largest = (int64_t)1 << 36;

// wipe zeroes the gap of a B-tree page and reports whether it held any data.
static int wipe(uint8_t *page, int size, int64_t at) {
  int head = at == 0 ? 100 : 0, cells, end, begin;
  switch (page[head]) {
  case 2:
  case 5:
    begin = head + 12;
    break;
  case 10:
  case 13:
    begin = head + 8;
    break;
  default:
    return 0;
  }
  cells = page[head + 3] << 8 | page[head + 4];
  end = page[head + 5] << 8 | page[head + 6];
  if (end == 0) end = 65536;
  begin += 2 * cells;
  if (end > size || begin >= end) return 0;
  for (int i = begin; i < end; i++) {
    if (page[i] != 0) {
      memset(page + i, 0, end - i);
      return 1;
    }
  }
  return 0;
}

enum { header_size = 100 };

static int has_auto_vacuum(const uint8_t *header) { return header[52] | header[53] | header[54] | header[55]; }

// may_wipe reports whether a page that is about to be written is certainly no pointer map.
static int may_wipe(file *f, const uint8_t *page, int size, int64_t at) {
  uint8_t header[header_size];
  if (at == 0) return !has_auto_vacuum(page);
  if (tail_of(f)->theirs->read(f, header, sizeof header, 0) == ok && header[0] != 0) return !has_auto_vacuum(header);
  // A large copy writes its header last. Until then, skip what has the place and the first byte of a pointer map.
  return page[0] > 5 || (at / size - 1) % (size / 5 + 1) != 0;
}

static int write_wiped(file *f, const void *page, int amount, int64_t at) {
  const methods *m = tail_of(f)->theirs;
  int64_t size;
  // The buffer is SQLite's copy of the page. Changing it is safe, because SQLite ignores the gap.
  if (amount >= 512 && (amount & (amount - 1)) == 0 && m->size(f, &size) == ok && size < largest && may_wipe(f, page, amount, at))
    wipe((uint8_t *)page, amount, at);
  return m->write(f, page, amount, at);
}

// wipe_all wipes every page of the file. There must be no concurrent writer.
static int wipe_all(file *f) {
  const methods *m = tail_of(f)->theirs;
  const int64_t lock_page = 0x40000000; // never used, and on Windows not to be read
  uint8_t header[header_size], *page;
  int64_t size;
  int rc = m->size(f, &size), length;
  if (rc != ok || size < 512 || size >= largest) return rc;
  if ((rc = m->read(f, header, sizeof header, 0)) != ok || has_auto_vacuum(header)) return rc;
  length = header[16] << 8 | header[17];
  if (length == 1) length = 65536;
  if (length < 512) return error;
  if (!(page = malloc(length))) return no_memory;
  for (int64_t at = 0; rc == ok && at + length <= size; at += length) {
    if (at <= lock_page && lock_page < at + length) continue;
    if ((rc = m->read(f, page, length, at)) == ok && wipe(page, length, at)) rc = m->write(f, page, length, at);
  }
  free(page);
  return rc == ok ? m->sync(f, 2) : rc;
}

static int control(file *f, int op, void *argument) {
  if (op == op_pragma && strcmp(((char **)argument)[1], "wipe") == 0) return wipe_all(f);
  return tail_of(f)->theirs->control(f, op, argument);
}

static int open_wiped(vfs *v, const char *name, file *f, int flags, int *flags_out) {
  int rc = theirs->open(theirs, name, f, flags, flags_out);
  (void)v;
  if (rc == ok && flags & is_main_db && f->methods) {
    tail *t = tail_of(f);
    t->theirs = f->methods;
    t->ours = *f->methods;
    t->ours.write = write_wiped;
    t->ours.control = control;
    f->methods = &t->ours;
  }
  return rc;
}

// settle_register_wiping registers the VFS under the name "settle". It is called once.
int settle_register_wiping(void) {
  // Counting takes a global lock for every allocation. This has no effect if SQLite has already started.
  if (sqlite3_config) sqlite3_config(count_memory, 0);
  if (!sqlite3_vfs_find || !sqlite3_vfs_register || !(theirs = sqlite3_vfs_find(NULL))) return error;
  ours = *theirs;
  ours.file_size = (int)(file_size() + sizeof(tail));
  ours.next = NULL;
  ours.name = "settle";
  ours.open = open_wiped;
  return sqlite3_vfs_register(&ours, 0);
}
