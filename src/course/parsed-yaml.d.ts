/** The bundler parses such a file: see tools/build/content-files.mjs. */
declare module '*.yaml?data' {
  const value: unknown;
  export default value;
}
