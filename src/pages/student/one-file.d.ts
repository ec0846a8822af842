declare module '*?worker&inline' {
  const Inside: new (options: { readonly name: string }) => Worker;
  export default Inside;
}
