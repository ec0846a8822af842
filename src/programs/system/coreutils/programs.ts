import { live, type ProgramTable } from '../../../shell/process';
import { cat, nl, rev, tac } from './cat';
import { factor, shuf } from './chance';
import { column } from './column';
import { cp, ln, mv } from './copy';
import { tee, wc } from './count';
import { cut } from './cut';
import { head, tail } from './ends';
import { expr } from './expr';
import {
  arch,
  date,
  du,
  install,
  mktemp,
  nproc,
  printenv,
  pwd,
  readlink,
  realpath,
  statProgram,
  truncate,
  uname,
} from './facts';
import { file } from './filetype';
import { find } from './find';
import { fmt } from './fmt';
import { bracket, printf, test } from './fromshell';
import { grep } from './grep';
import { ls } from './list';
import { chgrp, chmod, chown } from './ownership';
import { paste } from './paste';
import { pr } from './pr';
import { seq } from './seq';
import { logname, users } from './sessions';
import { sort } from './sort';
import { comm, join } from './sorted';
import { split } from './split';
import { expand, fold, unexpand } from './tabs';
import { tr } from './tr';
import { mkdir, mkfifo, rm, rmdir, touch, unlink } from './tree';
import { tree } from './tree-view';
import { uniq } from './uniq';
import { basename, dirname, echo, fail, succeed, yes } from './words';

/** Programs of coreutils, grep, findutils and their like. */
export const programs: ProgramTable = {
  arch,
  basename,
  cat,
  chgrp,
  chmod,
  chown,
  cp,
  cut,
  date,
  dirname,
  du,
  echo,
  false: fail,
  find,
  grep,
  egrep: grep,
  fgrep: grep,
  head,
  install,
  ln,
  logname,
  ls,
  mkdir,
  mktemp,
  mv,
  nl,
  nproc,
  paste,
  printenv,
  pwd,
  readlink,
  realpath,
  rev,
  rm,
  rmdir,
  seq,
  sort,
  stat: statProgram,
  tac,
  tail: live(tail, (argv) => argv.some((word) => /^(-[a-z0-9]*[fF]|--follow)/.test(word))),
  tee,
  touch,
  tr,
  true: succeed,
  truncate,
  uname,
  uniq,
  users,
  wc,
  yes,
  '[': bracket,
  column,
  comm,
  expand,
  expr,
  factor,
  file,
  fmt,
  fold,
  pr,
  join,
  printf,
  shuf,
  split,
  test,
  tree,
  unexpand,
  mkfifo,
  unlink,
  dir: ls,
  vdir: ls,
};
