//! The reference of the HTTP interface, from the same description as `/openapi.json`.

use serde_json::{Value, json};

use crate::page::Page;

pub async fn show() -> Page {
    let description = server::http::description();
    let operations = members(&description["paths"]).flat_map(|(path, methods)| {
        members(methods).map(move |(method, it)| operation(method, path, it))
    });
    let schemas = members(&description["components"]["schemas"]).map(|(name, it)| {
        let required = it["required"].as_array().map_or_default(Vec::as_slice);
        let fields = members(&it["properties"]).map(|(name, field)| {
            let is_required = required.iter().any(|it| it == name);
            json!({ "name": name, "type": kind(field), "is_required": is_required, "about": field["description"] })
        });
        json!({ "name": name, "about": it["description"], "type": kind(it), "fields": fields.collect::<Vec<_>>() })
    });
    let values = json!({
        "about": description["info"]["description"], "operations": operations.collect::<Vec<_>>(),
        "schemas": schemas.collect::<Vec<_>>(),
    });
    Page::new("api.html", values)
}

fn operation(method: &str, path: &str, of: &Value) -> Value {
    let parameters = of["parameters"].as_array().into_iter().flatten().map(|it| {
        json!({ "name": it["name"], "type": kind(&it["schema"]), "is_required": it["required"], "about": it["description"] })
    });
    let contents = |it: &Value| -> Vec<Value> {
        let content = |(media, it): (&String, &Value)| json!([media, kind(&it["schema"])]);
        members(&it["content"]).map(content).collect()
    };
    let responses = members(&of["responses"])
        .map(|(status, it)| json!({ "status": status, "about": it["description"], "contents": contents(it) }));
    json!({
        "id": of["operationId"], "method": method.to_uppercase(), "path": path, "summary": of["summary"],
        "about": of["description"], "fields": parameters.collect::<Vec<_>>(), "body": contents(&of["requestBody"]),
        "responses": responses.collect::<Vec<_>>(),
    })
}

fn members(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

/// The type that a JSON Schema describes, such as `string | null` or `[Column]`.
fn kind(schema: &Value) -> String {
    let either = |all: Vec<String>| all.join(" | ");
    if let Some(address) = schema["$ref"].as_str() {
        return address.rsplit('/').next().unwrap_or_default().to_owned();
    }
    if let Some(all) = schema["oneOf"].as_array() {
        return either(all.iter().map(kind).collect());
    }
    let named = |name: &Value| match name.as_str().unwrap_or("object") {
        "array" => format!("[{}]", kind(&schema["items"])),
        plain => plain.to_owned(),
    };
    match &schema["type"] {
        Value::Array(all) => either(all.iter().map(named).collect()),
        one => named(one),
    }
}
