/* Like the kernel's vDSO: one read-only segment, and the versions that programs ask for on x64 and arm64. */
PHDRS {
  text PT_LOAD FLAGS(5) FILEHDR PHDRS;
  dynamic PT_DYNAMIC FLAGS(4);
}

SECTIONS {
  . = SIZEOF_HEADERS;
  .hash : { *(.hash) } :text
  .dynamic : { *(.dynamic) } :text :dynamic
  .text : { *(.text* .rodata*) } :text
  /DISCARD/ : { *(.eh_frame* .note* .data* .bss*) }
}

VERSION {
  LINUX_2.6 { global: __vdso_*; local: *; };
  LINUX_2.6.39 { global: __kernel_*; };
}
