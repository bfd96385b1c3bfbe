//! Adds described types to async-graphql's registry, which validation, introspection and the SDL read.

use async_graphql::indexmap::IndexMap;
use async_graphql::registry::{Deprecation, MetaEnumValue, MetaField, MetaInputValue, MetaType, Registry};
use async_graphql::{CacheControl, Value};

use crate::description::{
    Declaration, EnumType, InputField, InputObjectType, InputValue, ObjectField, ObjectType, Type,
};

/// Adds a type and all that it refers to. Returns its qualified name.
///
/// Panics if two types, or two fields of a type, have the same name.
pub(crate) fn register(ty: &Type, registry: &mut Registry) -> String {
    let name = ty.name().into_owned();
    match ty {
        Type::Scalar { register, .. } => drop(register(registry)),
        Type::List(inner) | Type::Nullable(inner) => drop(register(inner, registry)),
        Type::Enum(of) if is_new(&name, &of.declaration, registry) => {
            registry.types.insert(name, enumeration(of));
        }
        // An object is added without fields first, so that they can refer to it.
        Type::Object(of) if is_new(&name, &of().declaration, registry) => {
            let mut fields = IndexMap::new();
            registry.types.insert(name.clone(), object(&name, of(), IndexMap::new()));
            add_fields(of(), &mut fields, registry);
            registry.types.insert(name.clone(), object(&name, of(), fields));
        }
        Type::InputObject(of) if is_new(&name, &of().declaration, registry) => {
            let mut fields = IndexMap::new();
            registry.types.insert(name.clone(), input_object(of(), IndexMap::new()));
            add_input_fields(of(), &mut fields, registry);
            registry.types.insert(name, input_object(of(), fields));
        }
        Type::Enum(_) | Type::Object(_) | Type::InputObject(_) => {}
    }
    ty.qualified_name()
}

fn is_new(name: &str, declaration: &Declaration, registry: &Registry) -> bool {
    let Some(known) = registry.types.get(name) else { return true };
    assert_eq!(known.rust_typename(), Some(declaration.path), "two types have the GraphQL name {name}");
    false
}

fn add_fields(object: &ObjectType, fields: &mut IndexMap<String, MetaField>, registry: &mut Registry) {
    for part in object.parts {
        let Type::Object(part) = part else { panic!("{} can only merge objects", object.declaration.path) };
        add_fields(part(), fields, registry);
    }
    for of in object.fields.iter().chain(object.computed) {
        let earlier = fields.insert(of.name.to_owned(), field(of, registry));
        assert!(earlier.is_none(), "{} repeats the field {}", object.declaration.path, of.name);
    }
}

fn add_input_fields(object: &InputObjectType, fields: &mut IndexMap<String, MetaInputValue>, registry: &mut Registry) {
    for field in object.fields {
        match field {
            InputField::Own(of) => {
                let earlier = fields.insert(of.name.to_owned(), input_value(of, registry));
                assert!(earlier.is_none(), "{} repeats the field {}", object.declaration.path, of.name);
            }
            InputField::Flattened(Type::InputObject(part)) => add_input_fields(part(), fields, registry),
            InputField::Flattened(_) => panic!("{} can only flatten input objects", object.declaration.path),
        }
    }
}

fn object(name: &str, of: &ObjectType, fields: IndexMap<String, MetaField>) -> MetaType {
    MetaType::Object {
        name: name.to_owned(),
        description: of.declaration.description.map(str::to_owned),
        fields,
        rust_typename: Some(of.declaration.path),
        cache_control: CacheControl::default(),
        extends: false,
        shareable: false,
        resolvable: true,
        keys: None,
        visible: None,
        inaccessible: false,
        interface_object: false,
        tags: Vec::new(),
        is_subscription: false,
        directive_invocations: Vec::new(),
        requires_scopes: Vec::new(),
    }
}

fn field(of: &ObjectField, registry: &mut Registry) -> MetaField {
    MetaField {
        name: of.name.to_owned(),
        description: of.description.map(str::to_owned),
        args: of.arguments.iter().map(|argument| (argument.name.to_owned(), input_value(argument, registry))).collect(),
        ty: register(&of.ty, registry),
        deprecation: deprecation(of.deprecation),
        compute_complexity: of.complexity,
        cache_control: CacheControl::default(),
        external: false,
        requires: None,
        provides: None,
        visible: None,
        shareable: false,
        inaccessible: false,
        tags: Vec::new(),
        override_from: None,
        directive_invocations: Vec::new(),
        requires_scopes: Vec::new(),
    }
}

fn input_object(of: &InputObjectType, input_fields: IndexMap<String, MetaInputValue>) -> MetaType {
    MetaType::InputObject {
        name: of.declaration.name.to_owned(),
        description: of.declaration.description.map(str::to_owned),
        input_fields,
        rust_typename: Some(of.declaration.path),
        visible: None,
        inaccessible: false,
        tags: Vec::new(),
        oneof: false,
        directive_invocations: Vec::new(),
    }
}

fn input_value(of: &InputValue, registry: &mut Registry) -> MetaInputValue {
    MetaInputValue {
        name: of.name.to_owned(),
        description: of.description.map(str::to_owned),
        ty: register(&of.ty, registry),
        deprecation: deprecation(of.deprecation),
        default_value: of.default.map(|default| Value::from(default).to_string()),
        is_secret: of.is_secret,
        visible: None,
        inaccessible: false,
        tags: Vec::new(),
        directive_invocations: Vec::new(),
    }
}

fn enumeration(of: &EnumType) -> MetaType {
    let values = of.values.iter().map(|value| MetaEnumValue {
        name: value.name.to_owned(),
        description: value.description.map(str::to_owned),
        deprecation: deprecation(value.deprecation),
        visible: None,
        inaccessible: false,
        tags: Vec::new(),
        directive_invocations: Vec::new(),
    });
    MetaType::Enum {
        name: of.declaration.name.to_owned(),
        description: of.declaration.description.map(str::to_owned),
        enum_values: values.map(|value| (value.name.clone(), value)).collect(),
        rust_typename: Some(of.declaration.path),
        visible: None,
        inaccessible: false,
        tags: Vec::new(),
        directive_invocations: Vec::new(),
        requires_scopes: Vec::new(),
    }
}

fn deprecation(reason: Option<&str>) -> Deprecation {
    reason.map_or(Deprecation::NoDeprecated, |reason| Deprecation::Deprecated { reason: Some(reason.to_owned()) })
}
