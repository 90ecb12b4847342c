/* Turns the path of a file into a pattern that is the same in every run, such as wal/#.log. */
#include <ctype.h>
#include <fcntl.h>
#include <string.h>

#define MAX_NAME 200
#define MAX_TEMPLATES 256
/* As in `mkstemp`. */
#define MIN_RANDOM_LENGTH 6

static size_t count_while(const char *text, int (*is_meant)(int)) {
  size_t count = 0;
  while (is_meant((unsigned char)text[count])) count++;
  return count;
}

/* Appends a path in which # stands for each number, hash or random word, and for several with dashes between them. */
static void append_pattern(char name[MAX_NAME], const char *path) {
  char *end = strchr(name, 0), *limit = name + MAX_NAME - 2;
  while (*path && end < limit && strcmp(path, " (deleted)")) {
    size_t length = count_while(path, isalnum), letters = count_while(path, isalpha);
    int is_hex = count_while(path, isxdigit) == length, follows_number = end[-1] == '-' && end[-2] == '#';
    int is_number = letters < length || (is_hex && length >= 4 && follows_number);
    /* log12 keeps its word, and so does db1, although that is also a number in hex. */
    int has_word = !(is_hex && length >= 4) && letters + count_while(path + letters, isdigit) == length;
    size_t kept = !is_number ? length : has_word ? letters : 0;
    for (size_t i = 0; i < kept && end < limit; i++) *end++ = path[i];
    if (is_number && follows_number && !kept) end--;
    else if (is_number) *end++ = '#';
    if (!length) *end++ = isgraph((unsigned char)*path) ? *path : '?';
    path += length ?: 1;
  }
  *end = 0;
}

/*
 * A random word may consist of letters, like a fixed one. But most of its siblings have a digit before a letter.
 * Two of those reveal their template: where the word appears, how long it is, and how it begins.
 */
struct template {
  /* The pattern of the path around the word. */
  char context[MAX_NAME];
  char first_word[NAME_MAX + 1];
  /* All words had `shared` characters in common at their start. With only one word, that is its `length`. */
  uint8_t length, shared;
};

static struct templates {
  unsigned count;
  struct template all[MAX_TEMPLATES];
} own_templates, *templates = &own_templates;

/* Keeps the templates in a file, so that a node has the same points after a restart. */
static void load_templates(void) {
  int file = open(TEMPLATES_FILE, O_RDWR);
  if (file < 0 || ftruncate(file, sizeof *templates)) return;
  void *mapped = mmap(0, sizeof *templates, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (mapped != MAP_FAILED) templates = mapped;
}

/* The context ends with the word's own file or folder. */
static void find_context(char context[MAX_NAME], const char *path, const char *word, size_t length) {
  char *around = strndupa(path, strchrnul(word, '/') - path);
  memset(around + (word - path), '*', length);
  append_pattern(strcpy(context, "in:"), around);
}

/* Python also draws underscores. */
static int is_drawn(int character) { return isalnum(character) || character == '_'; }

/* With `must_fit`, only a template that has had several words, which all began like this one. */
static struct template *find_template(const char *path, const char *word, int must_fit) {
  char context[MAX_NAME];
  size_t room = count_while(word, must_fit ? is_drawn : isalnum);
  for (struct template *known = templates->all; known < templates->all + MAX_TEMPLATES && known->length; known++) {
    if (known->length > room || isalnum((unsigned char)word[known->length])) continue;
    if (must_fit && (known->shared == known->length || strncmp(word, known->first_word, known->shared))) continue;
    find_context(context, path, word, known->length);
    if (!strcmp(context, known->context)) return known;
  }
  return 0;
}

/* Numbers, also in hex or after a word, say nothing about their siblings. */
static void learn_word(const char *path, const char *word) {
  size_t length = count_while(word, isalnum), letters = count_while(word, isalpha);
  if (length < MIN_RANDOM_LENGTH || length > NAME_MAX || count_while(word, isxdigit) == length) return;
  if (letters + count_while(word + letters, isdigit) == length) return;
  struct template *template = find_template(path, word, 0);
  if (!template) {
    template = &templates->all[templates->count % MAX_TEMPLATES];
    find_context(template->context, path, word, length);
    memcpy(template->first_word, word, length);
    template->length = template->shared = length;
    templates->count++;
  }
  while (strncmp(word, template->first_word, template->shared)) template->shared--;
}

/* Replaces each word that fits a template by a number, and learns from the others. */
static void mask_random_words(char *path) {
  for (char *word = path; *word; word += count_while(word, isalnum) ?: 1) {
    const struct template *template = find_template(path, word, 1);
    if (template) memset(word, '0', template->length);
    else learn_word(path, word);
  }
}
