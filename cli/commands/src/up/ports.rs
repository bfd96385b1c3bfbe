//! Port checks: finds ports in use and the processes that hold them.

use std::net::IpAddr;

use servers::is_port_free;

use crate::{
    error::{Error, Result},
    service_name::ServiceName,
};

/// Number of consecutive ports that a shop uses.
pub const SERVICE_PORTS: u16 = ServiceName::ALL.len() as u16;

/// Checks that all the shop's ports are free. The error names the first one in use.
pub(super) fn check(host: IpAddr, first: u16) -> Result<()> {
    let taken = (first..first + SERVICE_PORTS).find(|port| !is_port_free(host, *port));
    let Some(port) = taken else {
        return Ok(());
    };
    if let Err(error) = std::net::TcpListener::bind((host, 0)) {
        return Err(Error::failed(
            format!("cannot listen on {host}: {error}"),
            "Choose an address of this machine: --host 127.0.0.1, or 0.0.0.0 for all",
        ));
    }
    let refused = std::net::TcpListener::bind((host, port)).err().map(|error| error.kind());
    if refused == Some(std::io::ErrorKind::PermissionDenied) {
        return Err(Error::failed(
            format!("no permission to listen on port {port}"),
            "Choose port 1024 or higher with --port, and use a reverse proxy for ports 80 and 443",
        ));
    }
    let last = first + SERVICE_PORTS - 1;
    Err(Error::failed(
        format!("port {port} is in use by {} (the shop needs {first} to {last})", holder(port)),
        match suggestion(host, first) {
            Some(free) => format!("Stop that program, or choose other ports: ./prost up --port {free}"),
            None => "Stop that program, or choose other ports with --port".to_owned(),
        },
    ))
}

/// Describes the process that listens on a port.
pub fn holder(port: u16) -> String {
    match servers::holder_of(port) {
        Some(holder) => format!("process {} ({})", holder.pid, shortened(&holder.command)),
        None => "another program".to_owned(),
    }
}

fn shortened(command: &str) -> String {
    const LONGEST: usize = 80;
    if command.chars().count() <= LONGEST {
        return command.to_owned();
    }
    let kept: String = command.chars().take(LONGEST).collect();
    format!("{kept}…")
}

/// Finds the next multiple of ten that starts a free range of ports.
fn suggestion(host: IpAddr, first: u16) -> Option<u16> {
    let begin = first.checked_add(10)? / 10 * 10;
    (begin..=begin.saturating_add(2000))
        .step_by(10)
        .filter(|port| port.checked_add(SERVICE_PORTS).is_some())
        .find(|port| (*port..*port + SERVICE_PORTS).all(|one| is_port_free(host, one)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_error_for_a_port_in_use_names_the_port_the_process_and_the_fix() {
        let host: IpAddr = [127, 0, 0, 1].into();
        let listener = std::net::TcpListener::bind((host, 0)).expect("bind");
        let port = listener.local_addr().expect("address").port().min(65_529);
        let message = check(host, port).expect_err("taken").to_string();
        assert!(message.contains(&port.to_string()), "{message}");
        assert!(message.contains("--port"), "{message}");
        if cfg!(target_os = "linux") {
            assert!(message.contains(&std::process::id().to_string()), "{message}");
        }
    }
}
