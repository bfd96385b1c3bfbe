//! Parses a trait's operations, and removes their attributes from it.

use proc_macro2::{Span, TokenStream};
use quote::{ToTokens, format_ident, quote};
use syn::parse::{ParseStream, Parser};
use syn::punctuated::Punctuated;
use syn::{
    Attribute, Error, Expr, FnArg, GenericArgument, Ident, ItemTrait, LitInt, LitStr, Meta, Pat, PatType, Path,
    PathArguments, Result, ReturnType, Signature, Token, TraitItem, TraitItemFn, Type, parenthesized, parse_quote,
};

const METHODS: [&str; 5] = ["get", "post", "put", "patch", "delete"];

/// A trait with `#[service::api]`.
pub struct Interface {
    pub name: Ident,
    pub client: Path,
    pub operations: Vec<Operation>,
    /// Methods that are not async, and so can only be called within a process.
    pub local_methods: Vec<Signature>,
}

pub struct Operation {
    pub signature: Signature,
    pub docs: Vec<Attribute>,
    pub method: Ident,
    pub path: String,
    pub access: TokenStream,
    pub arguments: Vec<Argument>,
    /// `None` for `()`.
    pub output: Option<Type>,
    pub options: Options,
}

#[derive(Default)]
pub struct Options {
    pub status: Option<u16>,
    pub errors: Vec<(LitInt, Option<LitStr>)>,
    pub ignores_key: bool,
    pub idempotent: bool,
    pub id: Option<LitStr>,
    pub tag: Option<LitStr>,
    pub list: Option<Path>,
    pub timeout: Option<Expr>,
    pub respond: Option<Path>,
    pub send: Option<Path>,
    pub params: Option<TokenStream>,
    pub request_body: Option<TokenStream>,
    pub responses: Option<TokenStream>,
}

pub struct Argument {
    pub name: Ident,
    /// The type without `&`.
    pub ty: Type,
    pub is_borrowed: bool,
    pub place: Place,
    pub param: Option<(Type, TokenStream)>,
    pub check: Option<Path>,
}

/// The part of an HTTP request that carries an argument.
pub enum Place {
    Path,
    Query,
    QueryField(Path, Ident),
    /// A slice of this type.
    Ids(Box<Type>),
    Json,
    OptionalJson,
    File(LitStr),
}

impl Interface {
    pub fn take_from(options: TokenStream, item: &mut ItemTrait) -> Result<Self> {
        let (mut client, mut tag) = (None, None);
        let parser = syn::meta::parser(|meta| {
            if meta.path.is_ident("client") {
                client = Some(meta.value()?.parse()?);
            } else if meta.path.is_ident("tag") {
                tag = Some(meta.value()?.parse::<LitStr>()?);
            } else {
                return Err(meta.error("expected `client` or `tag`"));
            }
            Ok(())
        });
        parser.parse2(options)?;
        let client = client.ok_or_else(|| Error::new(Span::call_site(), "`client = TYPE` is required"))?;
        let mut interface = Self { name: item.ident.clone(), client, operations: vec![], local_methods: vec![] };
        for item in &mut item.items {
            let TraitItem::Fn(function) = item else { continue };
            if let Some(route) = take(&mut function.attrs, &METHODS) {
                let mut operation = Operation::take_from(&route, function)?;
                operation.options.tag = operation.options.tag.or_else(|| tag.clone());
                interface.operations.push(operation);
            } else if function.default.is_none() {
                return Err(Error::new_spanned(&function.sig, "add a route, such as #[get(\"/path\", public)]"));
            } else if function.sig.asyncness.is_none() {
                interface.local_methods.push(function.sig.clone());
            }
        }
        Ok(interface)
    }
}

impl Operation {
    fn take_from(route: &Attribute, function: &mut TraitItemFn) -> Result<Self> {
        let method = route.path().require_ident()?.clone();
        let (path, (access, permissions), options) = route.parse_args_with(|input: ParseStream<'_>| {
            let path = input.parse::<LitStr>()?.value();
            input.parse::<Token![,]>()?;
            Ok((path, access(input)?, Options::parse(input)?))
        })?;
        let mut arguments = Vec::new();
        // After `&self` and the caller.
        for input in function.sig.inputs.iter_mut().skip(2) {
            let FnArg::Typed(input) = input else { continue };
            arguments.push(Argument::take_from(input, &method, &path)?);
        }
        name_permissions(&mut function.attrs, &permissions);
        let docs = function.attrs.iter().filter(|attribute| attribute.path().is_ident("doc")).cloned().collect();
        let output = output(&function.sig)?;
        Ok(Self { signature: function.sig.clone(), docs, method, path, access, arguments, output, options })
    }

    /// Name of the client's constant with this operation's endpoint.
    pub fn constant(&self) -> Ident {
        format_ident!("{}", self.signature.ident.to_string().to_uppercase())
    }

    pub fn status(&self) -> u16 {
        self.options.status.unwrap_or(if self.output.is_some() { 200 } else { 204 })
    }

    pub fn path_arguments(&self) -> impl Iterator<Item = &Argument> {
        self.arguments.iter().filter(|argument| matches!(argument.place, Place::Path))
    }
}

impl Options {
    fn parse(input: ParseStream<'_>) -> Result<Self> {
        let mut options = Self::default();
        while input.parse::<Option<Token![,]>>()?.is_some() && !input.is_empty() {
            let name: Ident = input.parse()?;
            input.parse::<Option<Token![=]>>()?;
            match name.to_string().as_str() {
                "status" => options.status = Some(input.parse::<LitInt>()?.base10_parse()?),
                "errors" => options.errors = errors.parse2(in_parentheses(input)?)?,
                "ignores_key" => options.ignores_key = true,
                "idempotent" => options.idempotent = true,
                "id" => options.id = Some(input.parse()?),
                "tag" => options.tag = Some(input.parse()?),
                "list" => options.list = Some(input.parse()?),
                "timeout" => options.timeout = Some(input.parse()?),
                "respond" => options.respond = Some(input.parse()?),
                "send" => options.send = Some(input.parse()?),
                "params" => options.params = Some(in_parentheses(input)?),
                "request_body" => options.request_body = Some(in_parentheses(input)?),
                "responses" => options.responses = Some(in_parentheses(input)?),
                _ => return Err(Error::new(name.span(), "unknown option; see `service::api`")),
            }
        }
        Ok(options)
    }
}

impl Argument {
    fn take_from(input: &mut PatType, method: &Ident, path: &str) -> Result<Self> {
        let Pat::Ident(pattern) = &*input.pat else { return Err(Error::new_spanned(&input.pat, "expected a name")) };
        let name = pattern.ident.clone();
        let (ty, is_borrowed) = match &*input.ty {
            Type::Reference(reference) => ((*reference.elem).clone(), true),
            ty => (ty.clone(), false),
        };
        let place = match (take(&mut input.attrs, &["query", "optional", "file"]), &ty) {
            (Some(attribute), _) => Place::named_by(&attribute)?,
            _ if path.contains(&format!("{{{name}}}")) => Place::Path,
            (None, Type::Slice(slice)) => Place::Ids(slice.elem.clone()),
            _ if method == "get" || method == "delete" => Place::Query,
            _ => Place::Json,
        };
        let typed = |input: ParseStream<'_>| Ok((input.parse()?, input.parse()?));
        let param = take(&mut input.attrs, &["param"]).map(|param| param.parse_args_with(typed)).transpose()?;
        let check = take(&mut input.attrs, &["check"]).map(|check| check.parse_args()).transpose()?;
        Ok(Self { name, ty, is_borrowed, place, param, check })
    }

    /// The type that a request is parsed into.
    pub fn owned_type(&self) -> TokenStream {
        if matches!(&self.ty, Type::Path(ty) if ty.path.is_ident("str")) {
            return quote!(String);
        }
        self.ty.to_token_stream()
    }
}

impl Place {
    fn named_by(attribute: &Attribute) -> Result<Self> {
        match &attribute.meta {
            Meta::Path(name) if name.is_ident("query") => Ok(Self::Query),
            Meta::Path(name) if name.is_ident("optional") => Ok(Self::OptionalJson),
            meta if meta.path().is_ident("file") => attribute.parse_args().map(Self::File),
            _ => attribute.parse_args_with(|input: ParseStream<'_>| {
                let (query, _, field) = (input.parse()?, input.parse::<Token![.]>()?, input.parse()?);
                Ok(Self::QueryField(query, field))
            }),
        }
    }
}

/// Removes and returns the first attribute with one of these names.
fn take(attributes: &mut Vec<Attribute>, names: &[&str]) -> Option<Attribute> {
    let position = attributes.iter().position(|attribute| names.iter().any(|name| attribute.path().is_ident(name)))?;
    Some(attributes.remove(position))
}

fn in_parentheses(input: ParseStream<'_>) -> Result<TokenStream> {
    let content;
    parenthesized!(content in input);
    content.parse()
}

/// Parses the access, and returns it with the permissions that it names.
fn access(input: ParseStream<'_>) -> Result<(TokenStream, Vec<Ident>)> {
    let name: Ident = input.parse()?;
    let mut permissions = Vec::new();
    let access = match name.to_string().as_str() {
        "anonymous" => quote!(Anonymous),
        "own_credentials" => quote!(OwnCredentials),
        "public" => quote!(Public),
        "signed_in" => quote!(SignedIn),
        "admin" => quote!(Admin),
        "any_staff" => quote!(Staff(&::service::Permission::ALL)),
        "staff" => {
            permissions
                .extend(Punctuated::<Ident, Token![,]>::parse_separated_nonempty.parse2(in_parentheses(input)?)?);
            quote!(Staff(&[#(::service::Permission::#permissions),*]))
        }
        _ => return Err(Error::new(name.span(), "expected the access, such as `public` or `staff(OrdersRead)`")),
    };
    Ok((quote!(::service::Access::#access), permissions))
}

fn errors(input: ParseStream<'_>) -> Result<Vec<(LitInt, Option<LitStr>)>> {
    let error = |input: ParseStream<'_>| {
        let status = input.parse()?;
        Ok((status, input.parse::<Option<Token![=]>>()?.map(|_| input.parse()).transpose()?))
    };
    Ok(input.parse_terminated(error, Token![,])?.into_iter().collect())
}

/// Replaces `{access}` in a doc comment with names such as `ORDERS_READ`.
fn name_permissions(attributes: &mut [Attribute], permissions: &[Ident]) {
    let constant_case = |permission: &Ident| {
        let name = permission.to_string();
        let split = name.rfind(char::is_uppercase).unwrap_or_default();
        format!("{}_{}", &name[..split], &name[split..]).to_uppercase()
    };
    let names = permissions.iter().map(constant_case).collect::<Vec<_>>().join(" or ");
    for attribute in attributes {
        if let Meta::NameValue(doc) = &mut attribute.meta
            && let Ok(text) = syn::parse2::<LitStr>(doc.value.to_token_stream())
        {
            let text = text.value().replace("{access}", &names);
            doc.value = parse_quote!(#text);
        }
    }
}

/// Returns the `T` of `Result<T, Error>`, or `None` if it is `()`.
fn output(signature: &Signature) -> Result<Option<Type>> {
    if let ReturnType::Type(_, result) = &signature.output
        && let Type::Path(result) = &**result
        && let Some(PathArguments::AngleBracketed(generics)) = result.path.segments.last().map(|last| &last.arguments)
        && let Some(GenericArgument::Type(output)) = generics.args.first()
    {
        let is_unit = matches!(output, Type::Tuple(tuple) if tuple.elems.is_empty());
        return Ok((!is_unit).then(|| output.clone()));
    }
    Err(Error::new_spanned(&signature.output, "expected `Result<T, Error>`"))
}
