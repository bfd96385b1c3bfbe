//! An SMTP server on loopback that counts emails and discards them.

use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;

use super::connection::Failure;

/// How long to wait for the next email.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);

/// A running server. Dropping it stops it.
pub struct MailServer {
    /// The address of the SMTP listener.
    pub address: SocketAddr,
    received: watch::Sender<usize>,
    _listener: JoinSet<()>,
}

impl MailServer {
    /// Starts a server on a free port.
    pub async fn start() -> io::Result<MailServer> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let (address, received) = (listener.local_addr()?, watch::Sender::new(0));
        let (mut task, counter) = (JoinSet::new(), received.clone());
        task.spawn(async move {
            let mut sessions = JoinSet::new();
            while let Ok((stream, _)) = listener.accept().await {
                sessions.spawn(serve(stream, counter.clone()));
            }
        });
        Ok(MailServer { address, received, _listener: task })
    }

    /// Waits until `expected` emails have arrived since the last call.
    pub async fn wait_for(&self, expected: usize) -> Result<(), Failure> {
        let mut count = self.received.subscribe();
        while *count.borrow() < expected && tokio::time::timeout(IDLE_TIMEOUT, count.changed()).await.is_ok() {}
        match self.received.send_replace(0) {
            received if received == expected => Ok(()),
            received => Err(format!("{received} emails arrived instead of {expected}")),
        }
    }
}

async fn serve(stream: TcpStream, received: watch::Sender<usize>) -> io::Result<()> {
    let (mut stream, mut line, mut is_in_message) = (BufReader::new(stream), Vec::new(), false);
    stream.write_all(b"220 bench\r\n").await?;
    loop {
        line.clear();
        stream.read_until(b'\n', &mut line).await?;
        let reply = match line.as_slice() {
            b"" => return Ok(()),
            b".\r\n" => {
                received.send_modify(|count| *count += 1);
                "250 OK\r\n"
            }
            _ if is_in_message => continue,
            b"DATA\r\n" => "354 Continue\r\n",
            b"QUIT\r\n" => "221 Bye\r\n",
            _ => "250 OK\r\n",
        };
        is_in_message = line == b"DATA\r\n";
        stream.write_all(reply.as_bytes()).await?;
    }
}
