import { live, type ProgramTable } from '../../../shell/process';
import { arch } from './arch';
import { basename } from './basename';
import { cat } from './cat';
import { chgrp } from './chgrp';
import { chmod } from './chmod';
import { chown } from './chown';
import { column } from './column';
import { comm } from './comm';
import { cp } from './cp';
import { cut } from './cut';
import { date } from './date';
import { dirname } from './dirname';
import { du } from './du';
import { echo } from './echo';
import { egrep } from './egrep';
import { expand } from './expand';
import { expr } from './expr';
import { factor } from './factor';
import { fail } from './false';
import { fgrep } from './fgrep';
import { file } from './file';
import { find } from './find';
import { fmt } from './fmt';
import { fold } from './fold';
import { grep } from './grep';
import { head } from './head';
import { install } from './install';
import { join } from './join';
import { link } from './link';
import { ln } from './ln';
import { logname } from './logname';
import { ls } from './ls';
import { mkdir } from './mkdir';
import { mkfifo } from './mkfifo';
import { mktemp } from './mktemp';
import { mv } from './mv';
import { nl } from './nl';
import { nproc } from './nproc';
import { numfmt } from './numfmt';
import { paste } from './paste';
import { pr } from './pr';
import { printenv } from './printenv';
import { printf } from './printf';
import { pwd } from './pwd';
import { readlink } from './readlink';
import { realpath } from './realpath';
import { rev } from './rev';
import { rm } from './rm';
import { rmdir } from './rmdir';
import { seq } from './seq';
import { shred } from './shred';
import { shuf } from './shuf';
import { sort } from './sort';
import { split } from './split';
import { statProgram } from './stat';
import { stdbuf } from './stdbuf';
import { tac } from './tac';
import { tail } from './tail';
import { tee } from './tee';
import { bracket, test } from './test';
import { touch } from './touch';
import { tr } from './tr';
import { tree } from './tree';
import { succeed } from './true';
import { truncate } from './truncate';
import { tsort } from './tsort';
import { uname } from './uname';
import { unexpand } from './unexpand';
import { uniq } from './uniq';
import { unlink } from './unlink';
import { users } from './users';
import { wc } from './wc';
import { yes } from './yes';

export const programs: ProgramTable = {
  '[': bracket,
  arch,
  basename,
  cat,
  chgrp,
  chmod,
  chown,
  column,
  comm,
  cp,
  cut,
  date,
  dir: ls,
  dirname,
  du,
  echo,
  egrep,
  expand,
  expr,
  factor,
  false: fail,
  fgrep,
  file,
  find,
  fmt,
  fold,
  grep,
  head,
  install,
  join,
  link,
  ln,
  logname,
  ls,
  mkdir,
  mkfifo,
  mktemp,
  mv,
  nl,
  nproc,
  numfmt,
  paste,
  pr,
  printenv,
  printf,
  pwd,
  readlink,
  realpath,
  rev,
  rm,
  rmdir,
  seq,
  shred,
  shuf,
  sort,
  split,
  stat: statProgram,
  stdbuf,
  tac,
  tail: live(tail, (argv) => argv.some((word) => /^(-[a-z0-9]*[fF]|--follow)/.test(word))),
  tee,
  test,
  touch,
  tr,
  tree,
  true: succeed,
  truncate,
  tsort,
  uname,
  unexpand,
  uniq,
  unlink,
  users,
  vdir: ls,
  wc,
  yes,
};
